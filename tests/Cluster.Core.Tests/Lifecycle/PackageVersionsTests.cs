using ActorCluster.Lifecycle;

namespace ActorCluster.Tests.Lifecycle;

public sealed class PackageVersionsTests
{
    [Fact]
    public void The_packages_of_one_build_fit_together() => Assert.Null(PackageVersions.Mismatch);

    [Fact]
    public void A_package_that_the_application_lacks_is_no_mismatch() =>
        Assert.Null(PackageVersions.DescribeMismatch([("Runtime", "1.2.0"), ("AI", null), ("Core", "1.2.0")]));

    [Theory]
    [InlineData("1.1.0")]
    [InlineData("1.2.1")]
    [InlineData("1.2.0-beta.1")]
    public void Any_other_version_gives_one_line_with_all_packages(string other) =>
        Assert.Equal(
            $"This application mixes versions of ActorCluster: Runtime 1.2.0, Gateway {other}. "
                + "Reference the same version of all of them.",
            PackageVersions.DescribeMismatch([("Runtime", "1.2.0"), ("AI", null), ("Gateway", other)])
        );
}
