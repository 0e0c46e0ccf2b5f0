using System.Data.Common;
using System.Security.Cryptography;

namespace ActorCluster.Sample.SignIn;

/// <summary>The accounts, in the cluster's database.</summary>
internal sealed class Accounts(SampleStore store, TimeProvider time)
{
    private const int CodeLength = 12;
    private const string CodeLetters = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"; // None that looks like another.
    private const string Columns = "SELECT name, password, is_admin FROM sample_account";

    private volatile bool _isCodeUsed;

    public enum Outcome
    {
        Done,
        Taken,
        WrongCode,
    }

    /// <summary>The account of that name, or of one that looks like it: there is one at most.</summary>
    public Account? Find(string name)
    {
        using var db = store.Open();
        return db.Read(Row, $"{Columns} WHERE skeleton = @skeleton", ("skeleton", Skeleton.Of(name))).SingleOrDefault();
    }

    /// <param name="account">The new one.</param>
    /// <param name="code">The one-time code, which makes it that of an admin; empty for none.</param>
    public Outcome Add(Account account, string code = "")
    {
        using var db = store.Open();
        db.Begin();
        if (code.Length > 0 && !Spend(db, code))
            return Outcome.WrongCode;
        account = account with { IsAdmin = account.IsAdmin || code.Length > 0 };
        if (!Insert(db, account, null))
            return Outcome.Taken;
        SessionTable.NoteCredential(db, account.Name, since: time.GetUtcNow().ToUnixTimeSeconds(), time.GetUtcNow());
        if (account.IsAdmin)
            db.Run("INSERT INTO sample_first_admin VALUES(1, '') ON CONFLICT(one) DO UPDATE SET code = ''"); // There is an admin: nobody needs the code.
        db.Commit();
        return Outcome.Done;
    }

    /// <summary>Makes somebody an admin, for the one-time code.</summary>
    public bool Promote(string name, string code)
    {
        using var db = store.Open();
        db.Begin();
        if (!Spend(db, code))
            return false;
        db.Run("UPDATE sample_account SET is_admin = 1 WHERE name = @name", ("name", name));
        db.Commit();
        return true;
    }

    /// <summary>Replaces a password's hash by a stronger one, unless the account was reset or locked meanwhile.</summary>
    public Account Rehash(Account account, string hash)
    {
        using var db = store.Open();
        db.Begin();
        const string Sql = "UPDATE sample_account SET password = @after WHERE name = @name AND password = @before";
        if (db.Run(Sql, ("name", account.Name), ("before", account.Password), ("after", hash)) == 0)
            return account;
        SessionTable.Rehashed(db, account.Name, account.Password!, hash);
        db.Commit();
        return account with { Password = hash };
    }

    /// <summary>Ends the account's sessions by a new password. False if it is an OpenID account, or has another password by now.</summary>
    /// <param name="name">Of the account.</param>
    /// <param name="hash">Of the new password.</param>
    /// <param name="before">The hash that was verified; null for a reset.</param>
    /// <param name="kept">The session that goes on; null for none.</param>
    public bool SetPassword(string name, string hash, string? before = null, string? kept = null)
    {
        using var db = store.Open();
        db.Begin();
        var sql =
            $"UPDATE sample_account SET password = @hash WHERE name = @name AND subject IS NULL {(before is null ? "" : "AND password = @before")}";
        if (db.Run(sql, ("name", name), ("hash", hash), ("before", before ?? "")) == 0)
            return false;
        SessionTable.NoteCredential(db, name, since: time.GetUtcNow().ToUnixTimeSeconds(), time.GetUtcNow());
        if (kept is not null)
            SessionTable.Keep(db, kept, before!, hash);
        db.Commit();
        return true;
    }

    /// <summary>The name of somebody whom an OpenID provider knows by <paramref name="subject"/>: given at the first sign-in, the same for ever.</summary>
    /// <param name="subject">Provider and subject.</param>
    /// <param name="wished">What he would be called; somebody else's name is not given twice, but gets a number.</param>
    /// <param name="provider">Stands behind the name.</param>
    public string NameOf(string subject, string wished, string provider)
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
            var end = (number == 1 ? "" : $" {number}") + "@" + provider;
            var name = wished[..Math.Min(wished.Length, AccountName.CharactersMax - end.Length)];
            if (char.IsHighSurrogate(name[^1]))
                name = name[..^1];
            // Read back in any case: another node may do the same.
            if (Insert(db, new Account(name + end, null, false), subject))
                SessionTable.EndAll(db, name + end, time.GetUtcNow());
        }
    }

    /// <summary>The one-time code by which the first admin is made, the same on all nodes; null once it was used or there is an admin.</summary>
    public string? FirstAdminCode()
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
                "INSERT INTO sample_first_admin VALUES(1, @code) ON CONFLICT DO NOTHING",
                ("code", RandomNumberGenerator.GetString(CodeLetters, CodeLength))
            );
        }
    }

    private static bool Spend(SampleSession db, string code) =>
        db.Run(
            "UPDATE sample_first_admin SET code = '' WHERE code = @code AND code <> ''",
            ("code", code.Trim().ToUpperInvariant())
        ) == 1;

    private static bool Insert(SampleSession db, Account account, string? subject)
    {
        var inserted = db.Run(
            "INSERT INTO sample_account(name, skeleton, password, subject, is_admin) "
                + "VALUES(@name, @skeleton, @password, @subject, @admin) ON CONFLICT DO NOTHING",
            ("name", account.Name),
            ("skeleton", Skeleton.Of(account.Name)),
            ("password", account.Password),
            ("subject", subject),
            ("admin", account.IsAdmin ? 1 : 0)
        );
        if (inserted == 1)
            db.Run("DELETE FROM sample_profile WHERE name = @name", ("name", account.Name)); // Of an account that was deleted by SQL.
        return inserted == 1;
    }

    private static Account Row(DbDataReader row) =>
        new(row.GetString(0), row.IsDBNull(1) ? null : row.GetString(1), row.GetInt32(2) != 0);
}
