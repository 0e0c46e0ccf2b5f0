using System.Data.Common;
using System.Security.Cryptography;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Stores the accounts, their credentials and the first admin's one-time code in the cluster's database.
/// </summary>
internal sealed class Accounts(SampleStore store)
{
    private const int CodeLength = 12;
    private const string CodeLetters = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"; // Omits characters that are easily confused.
    private const string SelectAccount = "SELECT name, password, is_admin FROM sample_account";

    private volatile bool _isCodeUsed;

    /// <summary>
    /// The result of <see cref="Add"/>. <c>Taken</c> means that an account has this name, or one that looks like it.
    /// </summary>
    public enum Outcome
    {
        Done,
        Taken,
        WrongCode,
    }

    /// <summary>Returns the account whose name equals or looks like this name, or null. There is at most one.</summary>
    public Account? Find(string name)
    {
        using var db = store.Open();
        return db.Read(ReadRow, $"{SelectAccount} WHERE skeleton = @skeleton", ("skeleton", Skeleton.Of(name)))
            .SingleOrDefault();
    }

    /// <summary>Creates an account.</summary>
    /// <param name="account">The new account.</param>
    /// <param name="code">The one-time code, which grants the admin role; empty for none.</param>
    public Outcome Add(Account account, string code = "")
    {
        using var db = store.Open();
        db.Begin();
        if (code.Length > 0 && !RedeemCode(db, code))
            return Outcome.WrongCode;
        account = account with { IsAdmin = account.IsAdmin || code.Length > 0 };
        if (!Insert(db, account, null))
            return Outcome.Taken;
        // Once there is an admin, the one-time code is invalidated. Its table has a single row, whose key "one" is 1.
        // An empty code means that it was used.
        if (account.IsAdmin)
            db.Run("INSERT INTO sample_first_admin(one, code) VALUES(1, '') ON CONFLICT(one) DO UPDATE SET code = ''");
        db.Commit();
        return Outcome.Done;
    }

    /// <summary>Redeems the one-time code and grants the admin role. Returns false if the code is invalid.</summary>
    public bool Promote(string name, string code)
    {
        using var db = store.Open();
        db.Begin();
        if (!RedeemCode(db, code))
            return false;
        db.Run("UPDATE sample_account SET is_admin = 1 WHERE name = @name", ("name", name));
        db.Commit();
        return true;
    }

    /// <summary>
    /// Replaces a password's hash by a stronger one, and returns the account with the new hash. If the stored hash has
    /// changed since it was read, nothing is replaced and the account is returned unchanged.
    /// </summary>
    public Account Rehash(Account account, string hash)
    {
        using var db = store.Open();
        db.Begin();
        const string Sql = "UPDATE sample_account SET password = @after WHERE name = @name AND password = @before";
        if (db.Run(Sql, ("name", account.Name), ("before", account.Password), ("after", hash)) == 0)
            return account;
        SessionTable.UpdateHash(db, account.Name, account.Password!, hash);
        db.Commit();
        return account with { Password = hash };
    }

    /// <summary>
    /// Sets a new password, which ends the account's sessions. Returns false for an OpenID account, or if the password
    /// has changed since it was verified.
    /// </summary>
    /// <param name="name">The account's name.</param>
    /// <param name="hash">The hash of the new password.</param>
    /// <param name="verifiedHash">The hash that was verified; null for a reset by an admin.</param>
    /// <param name="keptSession">The session that stays valid; null for none.</param>
    public bool SetPassword(string name, string hash, string? verifiedHash = null, string? keptSession = null)
    {
        using var db = store.Open();
        db.Begin();
        var sql = $"""
            UPDATE sample_account SET password = @hash
            WHERE name = @name AND subject IS NULL {(verifiedHash is null ? "" : "AND password = @before")}
            """;
        if (db.Run(sql, ("name", name), ("hash", hash), ("before", verifiedHash ?? "")) == 0)
            return false;
        if (keptSession is not null)
            SessionTable.Keep(db, keptSession, verifiedHash!, hash);
        db.Commit();
        return true;
    }

    /// <summary>
    /// Returns the account name of an OpenID user, and creates the account at their first sign-in. The name never
    /// changes afterwards.
    /// </summary>
    /// <param name="subject">The provider's issuer and the user's subject.</param>
    /// <param name="preferredName">The preferred name. If it is taken, a number is appended.</param>
    /// <param name="provider">The provider's display name, which is appended after an '@'.</param>
    public string GetOrCreateOidcName(string subject, string preferredName, string provider)
    {
        using var db = store.Open();
        for (var number = 1; ; number++)
        {
            if (
                db.Read(
                    row => row.GetString(0),
                    "SELECT name FROM sample_account WHERE subject = @subject",
                    ("subject", subject)
                )
                is [var known]
            )
                return known;
            var suffix = (number == 1 ? "" : $" {number}") + "@" + provider;
            var name = preferredName[..Math.Min(preferredName.Length, AccountName.CharactersMax - suffix.Length)];
            if (char.IsHighSurrogate(name[^1]))
                name = name[..^1];
            // The next iteration reads the name back even if the insert failed, because another node may have created
            // the same account. If an account with this name and subject was deleted earlier, its sessions would match
            // the new account and become valid again, so they are ended.
            if (Insert(db, new Account(name + suffix, null, false), subject))
                SessionTable.EndAll(db, name + suffix);
        }
    }

    /// <summary>
    /// Returns the one-time code for the first admin, and creates it if necessary. It is the same on all nodes. Returns
    /// null once the code was used or an admin exists.
    /// </summary>
    public string? GetFirstAdminCode()
    {
        if (_isCodeUsed)
            return null;
        using var db = store.Open();
        while (true)
        {
            if (db.Read(row => row.GetString(0), "SELECT code FROM sample_first_admin") is [var code])
            {
                _isCodeUsed = code.Length == 0;
                return _isCodeUsed ? null : code;
            }
            db.Run(
                "INSERT INTO sample_first_admin(one, code) VALUES(1, @code) ON CONFLICT DO NOTHING",
                ("code", RandomNumberGenerator.GetString(CodeLetters, CodeLength))
            );
        }
    }

    private static bool RedeemCode(SampleConnection db, string code) =>
        db.Run(
            "UPDATE sample_first_admin SET code = '' WHERE code = @code AND code <> ''",
            ("code", code.Trim().ToUpperInvariant())
        ) == 1;

    private static bool Insert(SampleConnection db, Account account, string? subject)
    {
        const string IsRetired = "SELECT 1 FROM sample_retired WHERE skeleton = @skeleton";
        if (db.Read(_ => true, IsRetired, ("skeleton", Skeleton.Of(account.Name))) is [_])
            return false;
        var inserted = db.Run(
            """
            INSERT INTO sample_account(name, skeleton, password, subject, is_admin)
            VALUES(@name, @skeleton, @password, @subject, @admin)
            ON CONFLICT DO NOTHING
            """,
            ("name", account.Name),
            ("skeleton", Skeleton.Of(account.Name)),
            ("password", account.Password),
            ("subject", subject),
            ("admin", account.IsAdmin ? 1 : 0)
        );
        // Remove the leftover profile of an account with this name that an operator deleted with SQL.
        if (inserted == 1)
            db.Run("DELETE FROM sample_profile WHERE name = @name", ("name", account.Name));
        return inserted == 1;
    }

    private static Account ReadRow(DbDataReader row) =>
        new(row.GetString(0), row.IsDBNull(1) ? null : row.GetString(1), row.GetInt32(2) != 0);
}
