//! Tests how every kind of address is read, also with the parameters that other programs add.

use super::screen_route::{EditorContent, LearnerCodeLink, LessonLink, SHARED, ScreenRoute};
use super::url_query::{self, UrlQuery};
use wavetank_grading::StageRange;

/// The query and the fragment of every kind of address.
const ADDRESSES: [(&str, &str); 19] = [
    ("", ""),
    ("?lang=zh", ""),
    ("?explore", ""),
    ("?servers=3&seed=7&preset=etcd&loss=2", ""),
    ("?state=S1:L+1124/S2+112/S3+13", ""),
    ("?show=figure-8&step=3&do=diagram", ""),
    ("?embed&show=figure-8", ""),
    ("", "#w1.ab"),
    ("?step=4", "#w1.ab"),
    ("?lesson=votes&step=3", ""),
    ("?lesson=shared", "#l1.ab"),
    ("?write", ""),
    ("?write&stages=1-3", ""),
    ("?write=python", "#c1.ab"),
    ("?measure", ""),
    ("?embed&measure=wan&trials=20&vary=down=1,2", ""),
    ("?learn", ""),
    ("?grade", ""),
    ("?import", ""),
];

/// Returns what an address opens, and apart from that the errors that it shows.
fn read(address: &str) -> (([ScreenRoute; 2], UrlQuery), Vec<String>) {
    let screens = [false, true].map(|is_course_site| ScreenRoute::parse(address, is_course_site));
    let mut query = url_query::parse(address);
    let errors = query.errors.drain(..).map(String::from).collect();
    ((screens, query), errors)
}

/// Returns the ways in which a program may add a parameter to an address.
fn add_parameter((query, fragment): (&str, &str), parameter: &str) -> [String; 4] {
    let own = query.trim_start_matches('?');
    [
        format!("?{own}&{parameter}{fragment}"),
        format!("?{parameter}&{own}{fragment}"),
        format!("{query}?{parameter}{fragment}"),
        format!("?{}&amp;{parameter}{fragment}", own.replace('&', "&amp;")),
    ]
}

#[test]
fn every_screen_is_read_back_from_its_address() {
    let lesson = |name: &str, hash: &str| {
        ScreenRoute::Lesson(LessonLink { name: name.into(), step: 2, hash: hash.into() })
    };
    let code = LearnerCodeLink { language: "python".into(), hash: "#c1.ab".into() };
    let screens = [
        ScreenRoute::Explore,
        ScreenRoute::Course,
        ScreenRoute::Reading("course/week 1/Q&A.md".into()),
        ScreenRoute::Summary,
        ScreenRoute::Game(None),
        ScreenRoute::Game(Some("disk.p1".into())),
        ScreenRoute::Teach,
        ScreenRoute::Import,
        ScreenRoute::Write(EditorContent::Own),
        ScreenRoute::Write(EditorContent::Assigned(StageRange::parse("2").unwrap())),
        ScreenRoute::Write(EditorContent::Assigned(StageRange::parse("1 to 3").unwrap())),
        ScreenRoute::Write(EditorContent::Linked(code)),
        ScreenRoute::Measure("commit\nvary=servers=3,5".into()),
        lesson("第 1 周/a&write?x=1#.md", ""),
        lesson(SHARED, "#l1.ab"),
    ];

    for screen in screens {
        for is_course_site in [false, true] {
            let address = screen.address(is_course_site);
            assert_eq!(ScreenRoute::parse(&address, is_course_site), screen);
            assert_eq!(url_query::parse(&address).errors, []);
        }
    }
}

#[test]
fn parameters_of_other_sites_change_nothing() {
    let foreign = [
        "utm_source=mail",
        "fbclid=a-b_c",
        "ct=t(x)",
        "t=1",
        "_hsenc=p%3D",
        "ref=",
        "x9[q]=a=b",
        "来源=微信",
    ];
    for address in ADDRESSES {
        let (opened, errors) = read(&format!("{}{}", address.0, address.1));
        assert_eq!(errors, [""; 0], "{address:?}");
        for changed in foreign.into_iter().flat_map(|parameter| add_parameter(address, parameter)) {
            assert_eq!(read(&changed), (opened.clone(), Vec::new()), "{changed}");
        }
    }
}

#[test]
fn a_misspelt_parameter_gets_its_hint_and_the_rest_opens() {
    let misspelt =
        [("sede=7", "seed"), ("latancy=5", "latency"), ("embedd=1", "embed"), ("stage=2", "stages")];
    for address in ADDRESSES {
        let (opened, _) = read(&format!("{}{}", address.0, address.1));
        for (parameter, meant) in misspelt {
            let hint = format!("‘{parameter}’ in the address was ignored (did you mean ‘{meant}’?).");
            for changed in add_parameter(address, parameter) {
                assert_eq!(read(&changed), (opened.clone(), vec![hint.clone()]), "{changed}");
            }
        }
    }
}

#[test]
fn a_parameter_that_cannot_be_used_is_named_and_the_rest_opens() {
    let table = [
        ("?measure=wan", "off=preVote", "it doesn't apply to experiments"),
        ("?measure=wan", "trails=5", "did you mean ‘trials’?"),
        ("?lesson=votes", "limit=5", "it applies only to experiments"),
        ("?write", "stages=3-9", "1 to 7"),
    ];
    for (address, parameter, why) in table {
        let (opened, errors) = read(&format!("{address}&{parameter}"));
        assert_eq!(opened, read(address).0, "{parameter}");
        assert!(matches!(&errors[..], [error] if error.contains(why)), "{errors:?}");
    }
}

#[test]
fn a_course_site_opens_its_map_unless_the_address_asks_for_something() {
    for address in ["", "?", "?fbclid=abc", "?lang=fr", "#_=_"] {
        assert_eq!(ScreenRoute::parse(address, true), ScreenRoute::Course, "{address}");
    }
    for address in ["?explore", "?seed=7", "?show=figure-8", "#w1.ab", "?script=a.txt", "#script=elect+S1"] {
        assert!(ScreenRoute::parse(address, true).is_explore(), "{address}");
    }
}
