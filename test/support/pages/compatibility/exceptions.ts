// The features that served files may use although a supported browser lacks them, each with the reason why no harm
// follows. A test fails for an entry that is no longer needed.

export type CompatibilityException = {files: RegExp; features: string; reason: string}

const ownScripts = /^mukda\.js$|\.page\.js$/
const styles = /\.css$/
const pdfjs = /^pdfjs/

/** `features` holds the names that the checks report, separated by white space. */
export const compatibilityExceptions: CompatibilityException[] = [
  {files: ownScripts, features: '.requestSubmit AbortSignal.timeout', reason: 'older-browsers.js supplies them.'},
  {files: ownScripts, features: '.getTransports', reason: 'It is called only where it exists.'},
  {files: ownScripts, features: '.imageSmoothingQuality', reason: 'Without it, a photo is scaled less smoothly.'},
  {files: ownScripts, features: '.entry .format', reason: 'These are a data attribute and a method of Intl.'},
  {
    files: /^htmx/,
    features: `.canIntercept .hashChange .navigationType Window.navigation .moveBefore Document.parseHTMLUnsafe
      Document.startViewTransition`,
    reason: 'htmx tests for them, and has another way without them.',
  },
  {
    files: /^htmx/,
    features: '.replaceSync Document.adoptedStyleSheets',
    reason: 'They serve `includeIndicatorCSS`, which our pages turn off.',
  },
  {files: /^htmx/, features: '.changed .delay .interval', reason: 'These are options of an htmx trigger.'},
  {
    files: pdfjs,
    features: `.getOrInsert .getOrInsertComputed .intersection .toSpliced .transferToFixedLength .union Iterator
      Iterator.filter Iterator.find Iterator.join Iterator.some Promise.try Promise.withResolvers URL.parse`,
    reason: 'core-js, which the reader loads first, supplies them.',
  },
  {
    files: pdfjs,
    features: `.adoptedStyleSheets .CSSStyleSheet .convertToBlob .resizable .transferToImageBitmap DecompressionStream
      Float16Array ImageDecoder ImageDecoder.isTypeSupported OffscreenCanvas Sanitizer VideoFrame`,
    reason: 'PDF.js tests for them before it draws a page, and has another way without them.',
  },
  {
    files: pdfjs,
    features: `Navigator.gpu .gpu .beginRenderPass .configure .createBindGroup .createCommandEncoder .createView
      .createRenderPipeline .createShaderModule .getBindGroupLayout .getCurrentTexture .getPreferredCanvasFormat .queue
      .requestAdapter .requestDevice .setBindGroup .setPipeline .setVertexBuffer .writeBuffer`,
    reason: 'PDF.js uses WebGPU only where it exists.',
  },
  {
    files: pdfjs,
    features: 'CompressionStream Response.bytes',
    reason: 'They serve to save a PDF and to fetch fonts or character maps from an address. The reader does neither.',
  },
  {
    files: pdfjs,
    features: `.alignSelf .beta .details .displayHeight .displayWidth .element .fontKerning .fontStyle .gamma .grow .lines
      .marginLeft .marginRight .maxHeight .maxWidth .minHeight .minWidth .orientation .setStatus .use`,
    reason: 'These are members of styles or of the library’s own objects, and only share their name with a newer API.',
  },
  {
    files: /^core-js/,
    features: '*',
    reason: 'core-js names newer built-ins in order to test for them and supply them.',
  },
  {
    files: styles,
    features: `properties.cursor.crosshair properties.cursor.default properties.cursor.ew-resize properties.cursor.grab
      properties.cursor.help properties.cursor.pointer properties.cursor.wait properties.resize`,
    reason: 'Only iOS lacks them, where a finger needs no cursor and no handle.',
  },
  {
    files: styles,
    features: `properties.-webkit-tap-highlight-color properties.field-sizing properties.font-family.ui-monospace
      properties.scrollbar-width properties.text-wrap at-rules.media.forced-colors at-rules.property`,
    reason: 'They refine the look. Without them, the browser’s default applies.',
  },
  {
    files: styles,
    features: 'properties.align-content.start',
    reason: 'It is used on grids, where all supported browsers have it. MDN dates it by flex boxes.',
  },
  {
    files: styles,
    features: 'properties.container-type',
    reason: 'It serves the size of the schedule’s labels, which has a fixed fallback.',
  },
  {
    files: styles,
    features: 'selectors.popover-open',
    reason: 'It has a rule to itself, and drawer.js opens the menu where popovers are missing.',
  },
  {
    files: styles,
    features: `at-rules.counter-style at-rules.page properties.counter-set properties.size
      at-rules.page.bottom-center at-rules.page.bottom-left at-rules.page.bottom-left-corner at-rules.page.top-center
      at-rules.page.top-right properties.break-after.avoid properties.break-before.avoid`,
    reason: 'They lay out printed pages. The print page tells people whose browser cannot, and offers the Word file.',
  },
  {
    files: styles,
    features: 'selectors.details-content properties.content-visibility',
    reason: 'Without them, a fold that is closed is printed as its heading and count.',
  },
]
