//! Reads files that the user drops or picks, and offers files for download.

pub use super::downloads::{blob_from_parts, download_as, download_blob};
pub use super::host::download_text;
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_interop::import;
use web_sys::{Blob, DataTransfer, File, FileList, HtmlElement, Url};

#[must_use]
pub fn list(files: &FileList) -> Vec<File> {
    (0..files.length()).filter_map(|n| files.item(n)).collect()
}

/// Returns the files chosen in an input, and clears it so that the same file can be chosen again.
pub fn take_chosen(event: &web_sys::Event) -> Vec<File> {
    let input: web_sys::HtmlInputElement = yew::TargetCast::target_unchecked_into(event);
    let files = input.files().iter().flat_map(list).collect();
    input.set_value("");
    files
}

/// Renames a file from a chosen folder to its relative path.
#[must_use]
pub fn with_path(file: File) -> File {
    let path = get_property(&file, "webkitRelativePath").as_string().filter(|path| !path.is_empty());
    path.and_then(|path| File::new_with_blob_sequence(&Array::of1(&file), &path).ok()).unwrap_or(file)
}

/// Returns a file that exists only in memory.
#[must_use]
pub fn create_text_file(name: &str, text: &str) -> Option<File> {
    File::new_with_str_sequence(&Array::of1(&text.into()), name).ok()
}

/// A property of an object. Looking it up by name keeps rare APIs out of the imports, which every visitor loads first.
pub fn get_property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Calls a method of an object, if it has it.
pub fn call_method(object: &JsValue, name: &str, first: &JsValue, second: &JsValue) -> Option<JsValue> {
    get_property(object, name).dyn_into::<Function>().ok()?.call2(object, first, second).ok()
}

/// Calls a JavaScript method that takes success and failure callbacks, and awaits its result.
async fn call_async(object: &JsValue, name: &str) -> Option<JsValue> {
    JsFuture::from(Promise::new(&mut |done, fail| drop(call_method(object, name, &done, &fail)))).await.ok()
}

/// The files of a drop, and the paths within dropped folders that were left out.
#[derive(Default)]
pub struct DroppedFiles {
    pub files: Vec<File>,
    pub hidden: Vec<String>,
    pub unreadable: Vec<String>,
}

/// Returns the dropped files, including those inside dropped folders. Must be called during the drop event.
pub fn dropped_files(data: &DataTransfer) -> impl Future<Output = DroppedFiles> + use<> {
    let none = JsValue::UNDEFINED;
    let plain = data.files().as_ref().map(list).unwrap_or_default();
    let items = Array::from(&get_property(data, "items")).to_vec();
    let mut entries: Vec<JsValue> =
        items.iter().filter_map(|item| call_method(item, "webkitGetAsEntry", &none, &none)).collect();

    async move {
        if !entries.iter().any(|entry| get_property(entry, "isDirectory").is_truthy()) {
            return DroppedFiles { files: plain, ..DroppedFiles::default() };
        }

        let mut dropped = DroppedFiles::default();
        while let Some(entry) = entries.pop() {
            // Name a file by its path, since different servers' logs often have the same name.
            let Some(path) = get_property(&entry, "fullPath").as_string() else { continue };
            let path = path.trim_start_matches('/').to_owned();
            if path.contains("/.") {
                dropped.hidden.push(path);
            } else if let Some(reader) = call_method(&entry, "createReader", &none, &none) {
                match read_folder(&reader).await {
                    Some(inner) => entries.extend(inner),
                    None => dropped.unreadable.push(path),
                }
            } else {
                let file = call_async(&entry, "file").await;
                match file.and_then(|file| File::new_with_blob_sequence(&Array::of1(&file), &path).ok()) {
                    Some(file) => dropped.files.push(file),
                    None => dropped.unreadable.push(path),
                }
            }
        }
        dropped
    }
}

/// Returns all entries of a folder, which its reader gives in batches.
async fn read_folder(reader: &JsValue) -> Option<Vec<JsValue>> {
    let mut entries = Vec::new();
    loop {
        let batch = Array::from(&call_async(reader, "readEntries").await?);
        if batch.length() == 0 {
            return Some(entries);
        }
        entries.extend(batch.iter());
    }
}

/// The bytes of a file or of a part of it.
///
/// # Errors
/// When the browser can't read it.
pub async fn read_bytes(file: &Blob) -> Result<Vec<u8>, LocalizedText> {
    let bytes = JsFuture::from(file.array_buffer()).await.map_err(|_| say!("run-file-unreadable"))?;
    Ok(Uint8Array::new(&bytes).to_vec())
}

/// Reads a file of at most `bytes_max` bytes as text, in any form that [`import::text`] supports. An error is
/// a message for the user.
pub async fn read_text(file: &File, bytes_max: usize) -> Result<String, LocalizedText> {
    // UTF-16 can take twice as many bytes as the decoded text.
    if file.size() > 2.0 * bytes_max as f64 {
        return Err(say!("file-too-long", most = bytes_max.to_string()));
    }
    import::text(&read_bytes(file).await?, bytes_max)
}

/// Opens the file dialog of the input with this id.
pub fn open_picker(id: &str) {
    let field = super::dom::query(&format!("#{id}"));
    if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlElement>().ok()) {
        field.click();
    }
}

/// Downloads JSON text as a file called `name`.
pub fn download_json(text: &str, name: &str) -> Result<(), JsValue> {
    download_text(text, "application/json", name)
}

/// Returns an object URL for an SVG. The caller must revoke it.
pub fn svg_url(svg: &str) -> Result<String, JsValue> {
    Url::create_object_url_with_blob(&blob_from_parts(&Array::of1(&svg.into()), "image/svg+xml")?)
}
