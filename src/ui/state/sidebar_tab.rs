//! The tabs of Explore's sidebar, and the groups that they form.

/// A panel of the sidebar. A new one also needs a place in [`TabGroup::tabs`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SidebarTab {
    Events,
    Lessons,
    Examples,
    Legend,
    Rules,
    Search,
    Branches,
    State,
    Clients,
    Console,
    Options,
}

impl SidebarTab {
    /// Lists all tabs, in display order.
    pub fn all() -> impl Iterator<Item = SidebarTab> {
        TabGroup::ALL.into_iter().flat_map(TabGroup::tabs).copied()
    }

    /// The tab's name in element ids and the translation catalogue.
    pub fn name(self) -> &'static str {
        match self {
            SidebarTab::Events => "feed",
            SidebarTab::Lessons => "lessons",
            SidebarTab::Examples => "examples",
            SidebarTab::Legend => "legend",
            SidebarTab::Rules => "rules",
            SidebarTab::Search => "search",
            SidebarTab::Branches => "branches",
            SidebarTab::State => "state",
            SidebarTab::Clients => "clients",
            SidebarTab::Console => "console",
            SidebarTab::Options => "options",
        }
    }

    pub fn group(self) -> TabGroup {
        TabGroup::ALL.into_iter().find(|group| group.tabs().contains(&self)).expect("every tab is in a group")
    }

    /// Whether the tab is one of the tools that examine a run, as opposed to learning material.
    pub fn is_tool(self) -> bool {
        self.group() != TabGroup::Learn
    }
}

/// A tab of the sidebar's upper row, which selects the tabs of the lower row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TabGroup {
    Events,
    Learn,
    WhatIf,
    Cluster,
}

impl TabGroup {
    /// All groups, in display order.
    pub const ALL: [TabGroup; 4] = [TabGroup::Events, TabGroup::Learn, TabGroup::WhatIf, TabGroup::Cluster];

    /// The group's name in element ids and the translation catalogue.
    pub fn name(self) -> &'static str {
        match self {
            TabGroup::Events => "story",
            TabGroup::Learn => "learn",
            TabGroup::WhatIf => "whatIf",
            TabGroup::Cluster => "cluster",
        }
    }

    /// The group's tabs, in display order. The first is its default.
    pub fn tabs(self) -> &'static [SidebarTab] {
        match self {
            TabGroup::Events => &[SidebarTab::Events],
            TabGroup::Learn => &[SidebarTab::Lessons, SidebarTab::Examples, SidebarTab::Legend],
            TabGroup::WhatIf => &[SidebarTab::Rules, SidebarTab::Search, SidebarTab::Branches],
            TabGroup::Cluster => {
                &[SidebarTab::State, SidebarTab::Clients, SidebarTab::Console, SidebarTab::Options]
            }
        }
    }
}
