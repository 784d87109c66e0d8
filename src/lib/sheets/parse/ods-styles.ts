// Reads those styles of an OpenDocument spreadsheet that affect how a cell's value is interpreted, such as a date
// format with Buddhist years.
import {readXmlAttribute} from './xml.ts'

/** An OpenDocument number format. `other` names a format that it delegates to. */
type Format = {isBuddhist: boolean; other: string | null}

type Style = {parent: string | null; format: string | null; struck?: boolean; hidden?: boolean}

const maxParents = 20

/**
 * Creates a style collector. Pass the tags of `styles.xml` and `content.xml` to `open`, then query styles by name with
 * the other methods.
 */
export function createOdsStyleCollector() {
  const styles = new Map<string | null, Style>()
  const formats = new Map<string | null, Format>()
  let style: Style = {parent: null, format: null}
  let format: Format = {isBuddhist: false, other: null}
  const inherited = <Key extends keyof Style>(name: string | null, key: Key) => {
    let found = styles.get(name)
    for (let step = 0; found && (found[key] ?? null) === null && step < maxParents; step += 1)
      found = styles.get(found.parent)
    return found?.[key] ?? null
  }
  const begin = (tag: string, attributes: string) => {
    const name = readXmlAttribute(attributes, 'style:name') ?? ''
    style = {
      parent: readXmlAttribute(attributes, 'style:parent-style-name'),
      format: readXmlAttribute(attributes, 'style:data-style-name'),
    }
    format = {isBuddhist: false, other: null}
    if (tag === 'style') styles.set(name, style)
    else formats.set(name, format)
  }
  return {
    open(tag: string, attributes: string) {
      if (tag.endsWith('style')) begin(tag, attributes)
      else if (tag === 'year') format.isBuddhist = readXmlAttribute(attributes, 'number:calendar') === 'buddhist'
      else if (tag === 'map') format.other ??= readXmlAttribute(attributes, 'style:apply-style-name')
      else if (tag === 'table-properties') style.hidden = readXmlAttribute(attributes, 'table:display') === 'false'
      else if (tag === 'text-properties') {
        const line = readXmlAttribute(attributes, 'style:text-line-through-style')
        if (line !== null) style.struck = line !== 'none'
      }
    },
    isStruck: (name: string | null) => inherited(name, 'struck') === true,
    isHidden: (name: string | null) => inherited(name, 'hidden') === true,
    isBuddhist(name: string | null) {
      const own = formats.get(inherited(name, 'format'))
      return (own?.other ? formats.get(own.other) : own)?.isBuddhist === true
    },
  }
}
