// Separates the tags of a web page from its text, however carelessly it is written. Nothing is run or fetched.
import {decodeEntities, type XmlSink} from './xml.ts'

const invisibleElements = new Set(['script', 'style', 'title', 'xml'])
const namedEntities = new Map(
  Object.entries({
    nbsp: '\u00a0',
    ensp: ' ',
    emsp: ' ',
    ndash: '–',
    mdash: '—',
    lsquo: '‘',
    rsquo: '’',
    ldquo: '“',
    rdquo: '”',
    hellip: '…',
    bull: '•',
    middot: '·',
    shy: '',
    zwnj: '',
    zwj: '',
    lrm: '',
    rlm: '',
  }),
)

/**
 * Scans HTML and passes its tags and text to `sink`. Tag names are lower-cased, and white space is collapsed as in a
 * browser.
 */
export function scanHtml(html: string, sink: XmlSink): void {
  const tags = /<!--|<[!?][^<>]*>|<(\/?)([a-z][\w:-]*)(?=[\s/>])([^<>]*)>/gi
  let at = 0
  for (let tag = tags.exec(html); tag; tag = tags.exec(html)) {
    if (tag.index > at) sink.text(normaliseHtmlText(html.slice(at, tag.index)))
    const name = tag[2]?.toLowerCase() ?? ''
    at = tags.lastIndex
    if (tag[0] === '<!--') at = indexAfter(html, '-->', at)
    else if (tag[1]) sink.close(name)
    else if (invisibleElements.has(name) && !tag[0].endsWith('/>')) at = indexAfter(html, `</${name}\\s*>`, at)
    else if (name) sink.open(name, tag[3] ?? '')
    tags.lastIndex = at
  }
  sink.text(normaliseHtmlText(html.slice(at)))
}

function indexAfter(html: string, end: string, from: number): number {
  const pattern = new RegExp(end, 'gi')
  pattern.lastIndex = from
  return pattern.test(html) ? pattern.lastIndex : html.length
}

const normaliseHtmlText = (text: string) =>
  decodeEntities(
    text.replace(/[ \t\r\n]+/g, ' ').replace(/&([a-z]{3,6});?/g, (whole, name) => namedEntities.get(name) ?? whole),
  )
