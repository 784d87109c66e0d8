import {buffer} from 'node:stream/consumers'
import {ZipFile} from 'yazl'

/** Builds a zip file from contents keyed by file name. */
export function buildTestZip(parts: Readonly<Record<string, string | Buffer>>): Promise<Buffer> {
  const zip = new ZipFile()
  for (const [name, part] of Object.entries(parts))
    zip.addBuffer(typeof part === 'string' ? Buffer.from(part) : part, name)
  zip.end()
  return buffer(zip.outputStream)
}
