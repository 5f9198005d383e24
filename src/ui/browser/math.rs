//! Floating-point functions that call JavaScript's `Math` in the browser, and `std` in native tests.
//!
//! WebAssembly has no instructions for them, so `std` would add software versions to the page, with tables
//! that do not compress.

macro_rules! functions {
    ($($(#[$doc:meta])* $name:ident($x:ident $(, $y:ident)?) = $native:ident, $browser:ident;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub fn $name($x: f64 $(, $y: f64)?) -> f64 {
            #[cfg(target_arch = "wasm32")]
            return js_sys::Math::$browser($x $(, $y)?);
            #[cfg(not(target_arch = "wasm32"))]
            return f64::$native($x $(, $y)?);
        }
    )*};
}

functions! {
    /// The sine of an angle in radians.
    sin(x) = sin, sin;
    /// The cosine of an angle in radians.
    cos(x) = cos, cos;
    /// The angle of a direction, in radians.
    atan2(y, x) = atan2, atan2;
    /// e to the power of a number.
    exp(x) = exp, exp;
    /// A number to the power of another.
    pow(x, y) = powf, pow;
    /// The length of the hypotenuse.
    hypot(x, y) = hypot, hypot;
    /// The decimal logarithm.
    log10(x) = log10, log10;
}

/// Parses the number at the start of a text such as `1.5px`. Works only in a browser.
#[must_use]
pub fn parse(text: &str) -> Option<f64> {
    Some(js_sys::parse_float(text)).filter(|number| !number.is_nan())
}
