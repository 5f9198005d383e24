//! Creates and heals partitions by dragging: a dropped server leaves its group, or joins the nearest one.

use super::view_model::ClusterView;
use crate::i18n::{LocalizedText, say};
use crate::raft::{ServerId, ServerSet};
use crate::ui::picture::geometry::{ClusterGeometry, SvgPoint, groups};
use web_sys::{Element, MouseEvent, PointerEvent};
use yew::NodeRef;

/// A pointer that moves less than this distance clicks rather than drags.
const DRAG_MIN: f64 = 10.0;
/// A server that is moved further than this from its place leaves its group.
const LEAVE_DISTANCE: f64 = 75.0;
/// A server that is dropped this near to another joins it.
const JOIN_DISTANCE: f64 = 165.0;

/// A server being dragged.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ServerDrag {
    pub id: ServerId,
    /// The server's current position in the cluster view.
    pub at: SvgPoint,
    /// Where the pointer went down.
    from: SvgPoint,
    /// Whether the pointer has moved far enough to count as a drag.
    moved: bool,
}

/// Converts the pointer's position to the cluster view's coordinates.
pub fn pointer_position(event: &MouseEvent, root: &NodeRef, geometry: ClusterGeometry) -> Option<SvgPoint> {
    let rect = root.cast::<Element>()?.get_bounding_client_rect();
    let scale = (rect.width() / geometry.width).min(rect.height() / geometry.height);
    if scale <= 0.0 {
        return None;
    }

    let left = rect.left() + (rect.width() - geometry.width * scale) / 2.0;
    let top = rect.top() + (rect.height() - geometry.height * scale) / 2.0;
    Some(SvgPoint {
        x: (f64::from(event.client_x()) - left) / scale,
        y: (f64::from(event.client_y()) - top) / scale,
    })
}

impl ServerDrag {
    /// Starts a drag when the pointer is pressed on a server.
    pub fn begin(
        id: ServerId,
        event: &PointerEvent,
        root: &NodeRef,
        geometry: ClusterGeometry,
    ) -> Option<ServerDrag> {
        let at = pointer_position(event, root, geometry)?;
        // If capturing fails, the drag merely ends at the view's edge.
        let _ = root.cast::<Element>()?.set_pointer_capture(event.pointer_id());
        Some(ServerDrag { id, at, from: at, moved: false })
    }

    /// Returns the drag after the pointer has moved.
    pub fn moved(
        self,
        event: &PointerEvent,
        root: &NodeRef,
        geometry: ClusterGeometry,
    ) -> Option<ServerDrag> {
        let at = pointer_position(event, root, geometry)?;
        let at = SvgPoint { x: at.x.clamp(0.0, geometry.width), y: at.y.clamp(0.0, geometry.height) };
        Some(ServerDrag { at, moved: self.moved || at.distance(self.from) > DRAG_MIN, ..self })
    }

    /// Returns `false` as long as releasing the pointer would be a click.
    pub fn is_drag(&self) -> bool {
        self.moved
    }

    /// Returns the partition that dropping the server here would create, or `None` if it has not moved far
    /// enough.
    pub fn resulting_partition(&self, view: &ClusterView) -> Option<Vec<ServerSet>> {
        let place = view.positions.servers.get(self.id.slot())?;
        if self.at.distance(*place) < LEAVE_DISTANCE || view.servers.len() < 2 {
            return None;
        }

        let mut cuts = [ServerSet::EMPTY; 9];
        for link in &view.links {
            if link.cut_ab || link.cut_ba {
                cuts[link.a.slot()].insert(link.b);
                cuts[link.b.slot()].insert(link.a);
            }
        }
        let before = groups(view.geometry.servers, &cuts);

        let myself: ServerSet = [self.id].into_iter().collect();
        let mut after: Vec<ServerSet> =
            before.iter().map(|group| group.minus(myself)).filter(|group| !group.is_empty()).collect();

        let distance = |id: ServerId| view.positions.servers[id.slot()].distance(self.at);
        let others = view.servers.iter().map(|server| server.id).filter(|id| *id != self.id);
        let nearest = others.min_by(|a, b| distance(*a).total_cmp(&distance(*b)));
        let nearest = nearest.filter(|id| before.len() > 1 && distance(*id) < JOIN_DISTANCE);
        match nearest.and_then(|id| after.iter_mut().find(|group| group.contains(id))) {
            Some(group) => group.insert(self.id),
            None => after.push(myself),
        }
        Some(after)
    }

    /// Describes the effect of dropping the server here.
    pub fn describe_drop(&self, view: &ClusterView) -> LocalizedText {
        let Some(groups) = self.resulting_partition(view) else {
            return say!("stage-drag-further", server = self.id);
        };
        let mine = groups.iter().find(|group| group.contains(self.id)).copied().unwrap_or_default();
        if groups.len() == 1 {
            return say!("stage-drop-heals");
        }

        let rest = ServerSet::first(view.geometry.servers).minus(mine);
        if mine.len() == 1 {
            say!("stage-drop-cuts", server = self.id, others = rest)
        } else {
            say!("stage-drop-joins", servers = mine)
        }
    }
}
