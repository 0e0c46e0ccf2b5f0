using System.Text;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Applies Unicode normalization form C (NFC) to the letters and marks in <see cref="Table"/>, so that é and e with a
/// combining accent have one spelling.
/// </summary>
/// <remarks>
/// .NET delegates normalization to a system library, which this server does not use (<c>InvariantGlobalization</c>). In
/// that mode <c>string.Normalize</c> changes nothing.
/// </remarks>
internal static class UnicodeComposition
{
    /// <summary>
    /// Each line has a combining mark's code point, its combining class, by which the marks on one letter are ordered,
    /// and pairs of a base letter and its composed form. A mark can have several lines. The word <c>apart</c> marks
    /// composition exclusions, which NFC leaves decomposed.
    /// </summary>
    private const string Table = """
        09BE 0 েো
        09D7 0 েৌ
        0B3E 0 େୋ
        0B56 0 େୈ
        0B57 0 େୌ
        0BBE 0 ெொேோ
        0BD7 0 ஒஔெௌ
        0CC2 0 ೆೊ
        0CD5 0 ಿೀೆೇೊೋ
        0CD6 0 ೆೈ
        0D3E 0 െൊേോ
        0D57 0 െൌ
        0DCF 0 ෙො
        0DDF 0 ෙෞ
        102E 0 ဥဦ
        093C 7 नऩरऱळऴ
        093C 7 apart कक़खख़गग़जज़डड़ढढ़फफ़यय़
        09BC 7 apart ডড়ঢঢ়যয়
        0A3C 7 apart ਲਲ਼ਸਸ਼ਖਖ਼ਗਗ਼ਜਜ਼ਫਫ਼
        0B3C 7 apart ଡଡ଼ଢଢ଼
        3099 8 かがきぎくぐけげこごさざしじすずせぜそぞただちぢつづてでとどはばひびふぶへべほぼうゔゝゞカガキギクグケゲコゴサザシジスズセゼソゾタダチヂツヅテデトドハバヒビフブヘベホボウヴワヷヰヸヱヹヲヺヽヾ
        309A 8 はぱひぴふぷへぺほぽハパヒピフプヘペホポ
        0DCA 9 ෙේොෝ
        0C56 91 ెై
        0327 202 CÇcçGĢgģKĶkķLĻlļNŅnņRŖrŗSŞsşTŢtţEȨeȩDḐdḑHḨhḩ
        0328 202 AĄaąEĘeęIĮiįUŲuųOǪoǫ
        031B 216 OƠoơUƯuư
        0323 220 BḄbḅDḌdḍHḤhḥKḲkḳLḶlḷMṂmṃNṆnṇRṚrṛSṢsṣTṬtṭVṾvṿWẈwẉZẒzẓAẠaạEẸeẹIỊiịOỌoọƠỢơợUỤuụƯỰưựYỴyỵ
        0324 220 UṲuṳ
        0325 220 AḀaḁ
        0326 220 SȘsșTȚtț
        032D 220 DḒdḓEḘeḙLḼlḽNṊnṋTṰtṱUṶuṷ
        032E 220 HḪhḫ
        0330 220 EḚeḛIḬiḭUṴuṵ
        0331 220 BḆbḇDḎdḏKḴkḵLḺlḻNṈnṉRṞrṟTṮtṯZẔzẕhẖ
        0655 220 اإ
        0300 230 AÀEÈIÌOÒUÙaàeèiìoòuùÜǛüǜNǸnǹЕЀИЍеѐиѝĒḔēḕŌṐōṑWẀwẁÂẦâầĂẰăằÊỀêềÔỒôồƠỜơờƯỪưừYỲyỳἀἂἁἃἈἊἉἋἐἒἑἓἘἚἙἛἠἢἡἣἨἪἩἫ
        0300 230 ἰἲἱἳἸἺἹἻὀὂὁὃὈὊὉὋὐὒὑὓὙὛὠὢὡὣὨὪὩὫαὰεὲηὴιὶοὸυὺωὼΑᾺΕῈΗῊϊῒΙῚϋῢΥῪΟῸΩῺ
        0301 230 AÁEÉIÍOÓUÚYÝaáeéiíoóuúyýCĆcćLĹlĺNŃnńRŔrŕSŚsśZŹzźÜǗüǘGǴgǵÅǺåǻÆǼæǽØǾøǿΑΆΕΈΗΉΙΊΟΌΥΎΩΏϊΐαάεέηήιίϋΰοόυύωώ
        0301 230 ϒϓГЃКЌгѓкќÇḈçḉĒḖēḗÏḮïḯKḰkḱMḾmḿÕṌõṍŌṒōṓPṔpṕŨṸũṹWẂwẃÂẤâấĂẮăắÊẾêếÔỐôốƠỚơớƯỨưứἀἄἁἅἈἌἉἍἐἔἑἕἘἜἙἝἠἤἡἥἨἬἩἭἰἴ
        0301 230 ἱἵἸἼἹἽὀὄὁὅὈὌὉὍὐὔὑὕὙὝὠὤὡὥὨὬὩὭ
        0302 230 AÂEÊIÎOÔUÛaâeêiîoôuûCĈcĉGĜgĝHĤhĥJĴjĵSŜsŝWŴwŵYŶyŷZẐzẑẠẬạậẸỆẹệỌỘọộ
        0303 230 AÃNÑOÕaãnñoõIĨiĩUŨuũVṼvṽÂẪâẫĂẴăẵEẼeẽÊỄêễÔỖôỗƠỠơỡƯỮưữYỸyỹ
        0304 230 AĀaāEĒeēIĪiīOŌoōUŪuūÜǕüǖÄǞäǟȦǠȧǡÆǢæǣǪǬǫǭÖȪöȫÕȬõȭȮȰȯȱYȲyȳИӢиӣУӮуӯGḠgḡḶḸḷḹṚṜṛṝαᾱΑᾹιῑΙῙυῡΥῩ
        0306 230 AĂaăEĔeĕGĞgğIĬiĭOŎoŏUŬuŭУЎИЙийуўЖӁжӂАӐаӑЕӖеӗȨḜȩḝẠẶạặαᾰΑᾸιῐΙῘυῠΥῨ
        0307 230 CĊcċEĖeėGĠgġIİZŻzżAȦaȧOȮoȯBḂbḃDḊdḋFḞfḟHḢhḣMṀmṁNṄnṅPṖpṗRṘrṙSṠsṡŚṤśṥŠṦšṧṢṨṣṩTṪtṫWẆwẇXẊxẋYẎyẏſẛ
        0308 230 AÄEËIÏOÖUÜaäeëiïoöuüyÿYŸΙΪΥΫιϊυϋϒϔЕЁІЇеёіїАӒаӓӘӚәӛЖӜжӝЗӞзӟИӤиӥОӦоӧӨӪөӫЭӬэӭУӰуӱЧӴчӵЫӸыӹHḦhḧÕṎõṏŪṺūṻWẄ
        0308 230 wẅXẌxẍtẗ
        0309 230 AẢaảÂẨâẩĂẲăẳEẺeẻÊỂêểIỈiỉOỎoỏÔỔôổƠỞơởUỦuủƯỬưửYỶyỷ
        030A 230 AÅaåUŮuůwẘyẙ
        030B 230 OŐoőUŰuűУӲуӳ
        030C 230 CČcčDĎdďEĚeěLĽlľNŇnňRŘrřSŠsšTŤtťZŽzžAǍaǎIǏiǐOǑoǒUǓuǔÜǙüǚGǦgǧKǨkǩƷǮʒǯjǰHȞhȟ
        030F 230 AȀaȁEȄeȅIȈiȉOȌoȍRȐrȑUȔuȕѴѶѵѷ
        0311 230 AȂaȃEȆeȇIȊiȋOȎoȏRȒrȓUȖuȗ
        0313 230 αἀΑἈεἐΕἘηἠΗἨιἰΙἸοὀΟὈυὐωὠΩὨρῤ
        0314 230 αἁΑἉεἑΕἙηἡΗἩιἱΙἹοὁΟὉυὑΥὙωὡΩὩρῥΡῬ
        0342 230 ἀἆἁἇἈἎἉἏἠἦἡἧἨἮἩἯἰἶἱἷἸἾἹἿὐὖὑὗὙὟὠὦὡὧὨὮὩὯαᾶηῆιῖϊῗυῦϋῧωῶ
        0653 230 اآ
        0654 230 اأوؤيئەۀہۂےۓ
        0345 240 ἀᾀἁᾁἂᾂἃᾃἄᾄἅᾅἆᾆἇᾇἈᾈἉᾉἊᾊἋᾋἌᾌἍᾍἎᾎἏᾏἠᾐἡᾑἢᾒἣᾓἤᾔἥᾕἦᾖἧᾗἨᾘἩᾙἪᾚἫᾛἬᾜἭᾝἮᾞἯᾟὠᾠὡᾡὢᾢὣᾣὤᾤὥᾥὦᾦὧᾧὨᾨὩᾩὪᾪὫᾫὬᾬὭᾭὮᾮὯᾯὰᾲαᾳ
        0345 240 άᾴᾶᾷΑᾼὴῂηῃήῄῆῇΗῌὼῲωῳώῴῶῷΩῼ
        """;

    private static readonly Dictionary<(char Letter, char Mark), char> s_compositions = [];
    private static readonly Dictionary<char, (char Letter, char Mark)> s_decompositions = [];
    private static readonly Dictionary<char, int> s_combiningClasses = [];

    static UnicodeComposition()
    {
        foreach (var line in Table.Split('\n'))
        {
            var parts = line.Split(' ');
            var mark = (char)Convert.ToInt32(parts[0], 16);
            var letters = parts[^1];
            s_combiningClasses[mark] = int.Parse(parts[1], System.Globalization.CultureInfo.InvariantCulture);
            for (var i = 0; i < letters.Length; i += 2)
            {
                s_decompositions[letters[i + 1]] = (letters[i], mark);
                // A line with a fourth part has the word "apart", so its letters are only decomposed.
                if (parts.Length == 3)
                    s_compositions[(letters[i], mark)] = letters[i + 1];
            }
        }
    }

    /// <summary>Returns the text in its composed form.</summary>
    public static string Compose(string text)
    {
        var composed = new StringBuilder(text.Length);
        var letterIndex = -1; // The index of the last base letter.
        var lastMarkClass = 0; // The class of the last mark that was not composed with that letter, or 0.
        foreach (var c in Decompose(text))
        {
            var combiningClass = s_combiningClasses.GetValueOrDefault(c);
            if (
                letterIndex >= 0
                && (lastMarkClass == 0 || lastMarkClass < combiningClass)
                && s_compositions.TryGetValue((composed[letterIndex], c), out var composedLetter)
            )
            {
                composed[letterIndex] = composedLetter;
                continue;
            }
            if (combiningClass == 0)
                letterIndex = composed.Length;
            lastMarkClass = combiningClass;
            composed.Append(c);
        }
        return composed.ToString();
    }

    /// <summary>
    /// Decomposes the text into base letters, each followed by its marks in the order of their classes.
    /// </summary>
    public static List<char> Decompose(string text)
    {
        var decomposed = new List<char>(text.Length);
        foreach (var c in text)
            Add(c);
        return decomposed;

        void Add(char c)
        {
            if (s_decompositions.TryGetValue(c, out var parts))
            {
                Add(parts.Letter);
                c = parts.Mark;
            }
            var index = decomposed.Count;
            if (s_combiningClasses.GetValueOrDefault(c) is > 0 and var combiningClass)
                while (index > 0 && s_combiningClasses.GetValueOrDefault(decomposed[index - 1]) > combiningClass)
                    index--;
            decomposed.Insert(index, c);
        }
    }
}
