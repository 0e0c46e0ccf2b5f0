using System.Text;

namespace ActorCluster.Sample.SignIn;

/// <summary>One spelling for letters that can be written in two ways, as é and as e with a mark: Unicode's form C, for the letters and marks of <see cref="Table"/>.</summary>
/// <remarks>.NET leaves this to a library of the system, which this server does without (<c>InvariantGlobalization</c>): there <c>string.Normalize</c> changes nothing.</remarks>
internal static class Composition
{
    /// <summary>A line a mark: its code, its class (marks of one letter stand in the order of their classes), and letters, each followed by what it becomes with the mark.
    /// With <c>apart</c>, form C writes the two apart.</summary>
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
        0300 230 AÀEÈIÌOÒUÙaàeèiìoòuùÜǛüǜNǸnǹЕЀИЍеѐиѝĒḔēḕŌṐōṑWẀwẁÂẦâầĂẰăằÊỀêềÔỒôồƠỜơờƯỪưừYỲyỳἀἂἁἃἈἊἉἋἐἒἑἓἘἚἙἛἠἢἡἣἨἪἩἫἰἲἱἳἸἺἹἻὀὂὁὃὈὊὉὋὐὒὑὓὙὛὠὢὡὣὨὪὩὫαὰεὲηὴιὶοὸυὺωὼΑᾺΕῈΗῊϊῒΙῚϋῢΥῪΟῸΩῺ
        0301 230 AÁEÉIÍOÓUÚYÝaáeéiíoóuúyýCĆcćLĹlĺNŃnńRŔrŕSŚsśZŹzźÜǗüǘGǴgǵÅǺåǻÆǼæǽØǾøǿΑΆΕΈΗΉΙΊΟΌΥΎΩΏϊΐαάεέηήιίϋΰοόυύωώϒϓГЃКЌгѓкќÇḈçḉĒḖēḗÏḮïḯKḰkḱMḾmḿÕṌõṍŌṒōṓPṔpṕŨṸũṹWẂwẃÂẤâấĂẮăắÊẾêếÔỐôốƠỚơớƯỨưứἀἄἁἅἈἌἉἍἐἔἑἕἘἜἙἝἠἤἡἥἨἬἩἭἰἴἱἵἸἼἹἽὀὄὁὅὈὌὉὍὐὔὑὕὙὝὠὤὡὥὨὬὩὭ
        0302 230 AÂEÊIÎOÔUÛaâeêiîoôuûCĈcĉGĜgĝHĤhĥJĴjĵSŜsŝWŴwŵYŶyŷZẐzẑẠẬạậẸỆẹệỌỘọộ
        0303 230 AÃNÑOÕaãnñoõIĨiĩUŨuũVṼvṽÂẪâẫĂẴăẵEẼeẽÊỄêễÔỖôỗƠỠơỡƯỮưữYỸyỹ
        0304 230 AĀaāEĒeēIĪiīOŌoōUŪuūÜǕüǖÄǞäǟȦǠȧǡÆǢæǣǪǬǫǭÖȪöȫÕȬõȭȮȰȯȱYȲyȳИӢиӣУӮуӯGḠgḡḶḸḷḹṚṜṛṝαᾱΑᾹιῑΙῙυῡΥῩ
        0306 230 AĂaăEĔeĕGĞgğIĬiĭOŎoŏUŬuŭУЎИЙийуўЖӁжӂАӐаӑЕӖеӗȨḜȩḝẠẶạặαᾰΑᾸιῐΙῘυῠΥῨ
        0307 230 CĊcċEĖeėGĠgġIİZŻzżAȦaȧOȮoȯBḂbḃDḊdḋFḞfḟHḢhḣMṀmṁNṄnṅPṖpṗRṘrṙSṠsṡŚṤśṥŠṦšṧṢṨṣṩTṪtṫWẆwẇXẊxẋYẎyẏſẛ
        0308 230 AÄEËIÏOÖUÜaäeëiïoöuüyÿYŸΙΪΥΫιϊυϋϒϔЕЁІЇеёіїАӒаӓӘӚәӛЖӜжӝЗӞзӟИӤиӥОӦоӧӨӪөӫЭӬэӭУӰуӱЧӴчӵЫӸыӹHḦhḧÕṎõṏŪṺūṻWẄwẅXẌxẍtẗ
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
        0345 240 ἀᾀἁᾁἂᾂἃᾃἄᾄἅᾅἆᾆἇᾇἈᾈἉᾉἊᾊἋᾋἌᾌἍᾍἎᾎἏᾏἠᾐἡᾑἢᾒἣᾓἤᾔἥᾕἦᾖἧᾗἨᾘἩᾙἪᾚἫᾛἬᾜἭᾝἮᾞἯᾟὠᾠὡᾡὢᾢὣᾣὤᾤὥᾥὦᾦὧᾧὨᾨὩᾩὪᾪὫᾫὬᾬὭᾭὮᾮὯᾯὰᾲαᾳάᾴᾶᾷΑᾼὴῂηῃήῄῆῇΗῌὼῲωῳώῴῶῷΩῼ
        """;

    private static readonly Dictionary<(char Letter, char Mark), char> s_together = [];
    private static readonly Dictionary<char, (char Letter, char Mark)> s_apart = [];
    private static readonly Dictionary<char, int> s_classes = [];

    static Composition()
    {
        foreach (var line in Table.Split('\n'))
        {
            var parts = line.Split(' ');
            var (mark, letters) = ((char)Convert.ToInt32(parts[0], 16), parts[^1]);
            s_classes[mark] = int.Parse(parts[1], System.Globalization.CultureInfo.InvariantCulture);
            for (var i = 0; i < letters.Length; i += 2)
            {
                s_apart[letters[i + 1]] = (letters[i], mark);
                if (parts.Length == 3)
                    s_together[(letters[i], mark)] = letters[i + 1];
            }
        }
    }

    /// <summary>Letters and marks in their one spelling.</summary>
    public static string Compose(string text)
    {
        var composed = new StringBuilder(text.Length);
        var (letter, between) = (-1, 0); // Where the last letter is, and the class of the last mark that stayed behind it.
        foreach (var c in TakeApart(text))
        {
            var rank = s_classes.GetValueOrDefault(c);
            if (
                letter >= 0
                && (between == 0 || between < rank)
                && s_together.TryGetValue((composed[letter], c), out var one)
            )
            {
                composed[letter] = one;
                continue;
            }
            if (rank == 0)
                letter = composed.Length;
            between = rank;
            composed.Append(c);
        }
        return composed.ToString();
    }

    /// <summary>Letters without their marks, and these behind them, in the order of their classes.</summary>
    public static List<char> TakeApart(string text)
    {
        var apart = new List<char>(text.Length);
        foreach (var c in text)
            Add(c);
        return apart;

        void Add(char c)
        {
            if (s_apart.TryGetValue(c, out var parts))
            {
                Add(parts.Letter);
                c = parts.Mark;
            }
            var at = apart.Count;
            if (s_classes.GetValueOrDefault(c) is > 0 and var rank)
                while (at > 0 && s_classes.GetValueOrDefault(apart[at - 1]) > rank)
                    at--;
            apart.Insert(at, c);
        }
    }
}
