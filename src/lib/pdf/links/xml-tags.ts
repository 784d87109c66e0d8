// Finds and edits start tags in XML. A tag cannot contain `<`, so trying every `<` finds every tag that an XML parser
// would find. Unlike a parser, this also accepts the malformed VML that Excel writes.

/**
 * An XML attribute. The name has no namespace prefix, which a file may choose freely. Character references in the value
 * are not decoded.
 */
export type XmlAttribute = {name: string; value: string}
/** An XML start tag. `end` is the position in the XML after its last attribute. */
export type XmlTag = {name: string; attributes: XmlAttribute[]; end: number}

/** XML white space. `\s` is not used, because it matches the byte A0, which occurs within UTF-8 characters. */
const space = '[ \\t\\r\\n]'
const xmlName = `[^ \\t\\r\\n<>/="']+`
const attributePattern = new RegExp(`(${space}+(${xmlName})${space}*=${space}*)("[^"<]*"|'[^'<]*')`, 'g')
const tagPattern = new RegExp(`<(${xmlName})((?:${space}+${xmlName}${space}*=${space}*(?:"[^"<]*"|'[^'<]*'))*)`, 'g')
const asciiCompatible = /^(utf-?8|(us-)?ascii|iso-8859-\d+|windows-(874|125\d)|tis-620)$/i

const localName = (name: string) => name.slice(name.lastIndexOf(':') + 1)

function utf16ToUtf8(bytes: Buffer): Buffer {
  const start = bytes.toString('hex', 0, 4)
  const encoding = /^(fffe3c00|3c00..00)/.test(start)
    ? 'utf-16le'
    : /^(feff003c|003c00)/.test(start)
      ? 'utf-16be'
      : null
  return encoding ? Buffer.from(new TextDecoder(encoding).decode(bytes).replace(/^<\?xml\s[^>]*>/, '')) : bytes
}

/**
 * Returns XML with one character for each byte, or null if the bytes are not XML.
 * @throws if the encoding or the document type could hide a tag or an attribute
 */
export function readXml(bytes: Buffer): string | null {
  const text = utf16ToUtf8(bytes).toString('latin1')
  // These are the beginnings of XML in EBCDIC, in UTF-32, and in UTF-16 with leading white space.
  if (/^(Lo\xa7\x94|\0\0\0<\0|\0\0\xfe\xff|\xff\xfe[\s\0]\0|\xfe\xff\0\s)/.test(text))
    throw new Error('unknown encoding')
  if (!/^(\xef\xbb\xbf)?\s*</.test(text)) return null
  const encoding = /^[^<]*<\?xml\s[^>]*?encoding\s*=\s*["']([^"']*)/.exec(text)?.[1] ?? 'utf-8'
  if (!asciiCompatible.test(encoding) || text.startsWith('<\0')) throw new Error('unknown encoding')
  if (/<!(ENTITY|ATTLIST)/.test(text)) throw new Error('document type with declarations')
  return text
}

/** Calls `edit` for every start tag, and returns the XML with the attribute values that `edit` has assigned. */
export function editXmlTagAttributes(xml: string, edit: (tag: XmlTag) => void): string {
  let result = ''
  let copiedUpTo = 0
  for (const match of xml.matchAll(tagPattern)) {
    const [source, name = '', attributeText = ''] = match
    const originals = attributeText ? [...attributeText.matchAll(attributePattern)] : []
    const attributes = originals.map(([, , qualified = '', quoted = '']) => ({
      name: qualified.startsWith('xmlns:') ? 'xmlns' : localName(qualified),
      value: quoted.slice(1, -1),
    }))
    const end = match.index + source.length
    edit({name: localName(name), attributes, end})
    const edited = originals
      .map(([, start, , quoted = ''], at) => `${start}${quoted[0]}${attributes[at]?.value}${quoted[0]}`)
      .join('')
    if (edited === attributeText) continue
    result += xml.slice(copiedUpTo, end - attributeText.length) + edited
    copiedUpTo = end
  }
  return result + xml.slice(copiedUpTo)
}
