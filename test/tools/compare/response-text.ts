import {hash} from 'node:crypto'
import {buffer} from 'node:stream/consumers'
import {fromBufferPromise} from 'yauzl'
import type {HttpResponse} from './client.ts'
import {decodeHtmlEntities} from './html.ts'

const comparedHeaders = ['location', 'content-type', 'content-disposition', 'cache-control', 'retry-after']

/** Formats an HTTP response (status, selected headers and body) as text that can be compared line by line. */
export async function formatResponse({status, headers, body}: HttpResponse): Promise<string> {
  const type = headers['content-type'] ?? ''
  const head = comparedHeaders.filter((name) => headers[name]).map((name) => `${name}: ${headers[name]}`)
  const isText = /^text\/|json|javascript|svg/.test(type)
  return `status: ${status}\n${head.join('\n')}\n\n${isText ? body.toString() : await fileText(body)}`
}

const fileText = async (bytes: Buffer): Promise<string> =>
  bytes.toString('latin1', 0, 4) === 'PK\x03\x04' ? archiveText(bytes) : `file ${hash('md5', bytes)}`

const officeText = /^(word\/(document|header|footer|footnotes)\d*|xl\/(sharedStrings|worksheets\/\w+))\.xml$/
const officeStructure = /^(word|xl|docProps|_rels)\/|^\[Content_Types\]/

/**
 * Extracts the text of a ZIP file: the paragraphs of a Word document, the rows of a workbook, or the files of any other
 * archive.
 */
async function archiveText(bytes: Buffer): Promise<string> {
  const archive = await fromBufferPromise(bytes)
  const texts: string[] = []
  for await (const entry of archive.eachEntry()) {
    const name = entry.fileName
    if (officeStructure.test(name) && !officeText.test(name)) continue
    const content = await buffer(await archive.openReadStreamPromise(entry))
    if (officeText.test(name)) texts.push(`[${name}]\n${xmlText(content.toString())}`)
    else texts.push(`[${name}]\n${/\.(csv|html|json|txt)$/.test(name) ? content : await fileText(content)}`)
  }
  return texts.join('\n')
}

const xmlText = (xml: string): string =>
  decodeHtmlEntities(
    xml
      .replace(/<\/(w:p|row|si)>|<w:br\/>/g, '\n')
      .replace(/<\/c>|<c [^>]*\/>|<w:tab\/>/g, '\t')
      .replace(/<[^>]*>/g, ''),
  )
