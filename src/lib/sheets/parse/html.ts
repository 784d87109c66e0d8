// Separates the tags of a web page from its text, however carelessly it is written. Nothing is run or fetched.
import {Tokenizer} from 'htmlparser2'

export type HtmlAttributes = ReadonlyMap<string, string>

/** Receives each tag and text in the order of the page: names in lower case, texts and attribute values decoded. */
export type HtmlSink = {
  open(name: string, attributes: HtmlAttributes): void
  close(name: string): void
  text(text: string): void
}

const invisibleElements = new Set(['script', 'style', 'title', 'xml', 'iframe', 'noembed', 'noframes'])

function ignore(): void {}

/**
 * Scans HTML and passes its visible tags and text to `sink`, with white space collapsed as in a browser. The library's
 * `Parser` is not used, because it ends a table at a stray `</div>` or `</font>` within a cell.
 */
export function scanHtml(html: string, sink: HtmlSink): void {
  const readName = (start: number, end: number) => html.slice(start, end).toLowerCase()
  let tag = ''
  let attributes = new Map<string, string>()
  let attribute = {name: '', value: ''}
  let invisible: string | null = null
  const open = () => invisible || sink.open(tag, attributes)
  const text = (visible: string) => invisible || sink.text(visible)
  const tokenizer = new Tokenizer(
    {recognizeSelfClosing: true},
    {
      onopentagname(start, end) {
        tag = readName(start, end)
        attributes = new Map()
      },
      onattribname(start, end) {
        attribute = {name: readName(start, end), value: ''}
      },
      onattribdata(start, end) {
        attribute.value += html.slice(start, end)
      },
      onattribentity(code) {
        attribute.value += String.fromCodePoint(code)
      },
      onattribend: () => attributes.getOrInsert(attribute.name, attribute.value),
      onopentagend() {
        if (invisibleElements.has(tag)) invisible ??= tag
        open()
      },
      onselfclosingtag: open,
      onclosetag(start, end) {
        const name = readName(start, end)
        if (invisible === null) sink.close(name)
        else if (invisible === name) invisible = null
      },
      ontext: (start, end) => text(html.slice(start, end).replace(/[ \t\r\n]+/g, ' ')),
      ontextentity: (code) => text(String.fromCodePoint(code)),
      oncdata: ignore,
      oncomment: ignore,
      ondeclaration: ignore,
      onprocessinginstruction: ignore,
      onend: ignore,
    },
  )
  tokenizer.write(html)
  tokenizer.end()
}
