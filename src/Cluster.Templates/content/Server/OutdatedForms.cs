using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Core.Infrastructure;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Server;

/// <summary>Explains a rejected form, such as one that was open while the user logged in from another tab.</summary>
public sealed class OutdatedForms : IAlwaysRunResultFilter
{
    public void OnResultExecuting(ResultExecutingContext context)
    {
        if (context.Result is IAntiforgeryValidationFailedResult)
            context.Result = new RedirectToPageResult("/Outdated");
    }

    public void OnResultExecuted(ResultExecutedContext context) { }
}
