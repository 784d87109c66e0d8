// Finds the kind of a file from its content, because names can be wrong.
import {extname} from 'node:path'
import {type FileContent, type Message, type Problem, withWholeContent} from '#lib'
import {cleanText} from '#thai'
import {detectLegacyOfficeFormat, legacyOfficeFileKinds} from './old-office.ts'

export {assertChunkInBounds, type CleanedFile, filterRiffChunks, type MetadataCleaner} from './cleaned.ts'
export {stripJpegMetadata, stripPngMetadata, stripWebpMetadata} from './pictures.ts'

type Kind = {mediaType: string; extensions: readonly [string, ...string[]]}

const office = 'application/vnd.openxmlformats-officedocument.'
/** Phones use these extensions interchangeably. */
const mediaContainerExtensions = ['mp4', 'm4a', 'mov', '3gp']
const open = 'application/vnd.oasis.opendocument.'

/** The kinds of file that are accepted; the first extension is the usual one. */
const kinds = {
  pdf: {mediaType: 'application/pdf', extensions: ['pdf']},
  docx: {mediaType: `${office}wordprocessingml.document`, extensions: ['docx']},
  xlsx: {mediaType: `${office}spreadsheetml.sheet`, extensions: ['xlsx']},
  pptx: {mediaType: `${office}presentationml.presentation`, extensions: ['pptx']},
  doc: {mediaType: 'application/msword', extensions: ['doc']},
  xls: {mediaType: 'application/vnd.ms-excel', extensions: ['xls']},
  ppt: {mediaType: 'application/vnd.ms-powerpoint', extensions: ['ppt']},
  odt: {mediaType: `${open}text`, extensions: ['odt']},
  ods: {mediaType: `${open}spreadsheet`, extensions: ['ods']},
  png: {mediaType: 'image/png', extensions: ['png']},
  jpg: {mediaType: 'image/jpeg', extensions: ['jpg', 'jpeg', 'jfif']},
  webp: {mediaType: 'image/webp', extensions: ['webp']},
  txt: {mediaType: 'text/plain', extensions: ['txt']},
  csv: {mediaType: 'text/csv', extensions: ['csv']},
  heic: {mediaType: 'image/heic', extensions: ['heic', 'heif']},
  m4a: {mediaType: 'audio/mp4', extensions: ['m4a', ...mediaContainerExtensions]},
  mp3: {mediaType: 'audio/mpeg', extensions: ['mp3']},
  aac: {mediaType: 'audio/aac', extensions: ['aac']},
  amr: {mediaType: 'audio/amr', extensions: ['amr']},
  wav: {mediaType: 'audio/wav', extensions: ['wav']},
  ogg: {mediaType: 'audio/ogg', extensions: ['ogg']},
  opus: {mediaType: 'audio/opus', extensions: ['opus', 'ogg']},
  mp4: {mediaType: 'video/mp4', extensions: ['mp4', ...mediaContainerExtensions]},
  mov: {mediaType: 'video/quicktime', extensions: ['mov', ...mediaContainerExtensions]},
  '3gp': {mediaType: 'video/3gpp', extensions: ['3gp', ...mediaContainerExtensions]},
} satisfies Record<string, Kind>

export type FileKind = keyof typeof kinds
export const allFileKinds = Object.keys(kinds) as FileKind[]
/**
 * The file types accepted by default. Old Office formats (.doc, .xls, .ppt) are accepted only if the caller lists them
 * explicitly, because their author metadata cannot be removed.
 */
const fileKinds = allFileKinds.filter((kind) => !legacyOfficeFileKinds.some((old) => old === kind))

/** The file types that can be inspected for hidden content, and therefore published. */
export const publishableKinds = [
  'pdf',
  'docx',
  'xlsx',
  'pptx',
  'odt',
  'ods',
  'png',
  'jpg',
  'webp',
  'txt',
  'csv',
] as const
export type PublishableKind = (typeof publishableKinds)[number]

export const findPublishableKind = (mediaType: string): PublishableKind | undefined =>
  publishableKinds.find((kind) => kinds[kind].mediaType === mediaType)

/** Returns a short label for a media type, such as `PDF`, or the media type itself if it is not an accepted type. */
export const mediaTypeLabel = (mediaType: string): string =>
  allFileKinds.find((kind) => kinds[kind].mediaType === mediaType)?.toUpperCase() ?? mediaType

/** The `accept` attribute of a file input: `.pdf,.docx,...` */
export const buildAcceptAttribute = (some: readonly FileKind[] = fileKinds): string =>
  [...new Set(some.flatMap((kind) => kinds[kind].extensions.map((extension) => `.${extension}`)))].join(',')

/** Kinds that a browser may show in its own window: pictures, which contain no script. */
export const inlineMediaTypes = new Set(['image/png', 'image/jpeg', 'image/webp'])

export type FileDetectionResult = {ok: true; name: string; mediaType: string} | {ok: false; problem: Message}

/**
 * Detects a file's type from its content. Returns its media type and its name with the right extension, or the reason
 * for rejecting it.
 */
export async function detectFileKind(
  input: string,
  source: Uint8Array | FileContent,
  wanted: readonly FileKind[] = fileKinds,
): Promise<FileDetectionResult> {
  const name = sanitiseFileName(input)
  const extension = extname(name).slice(1).toLowerCase()
  const refuse = (reason: string, values: Record<string, string> = {}): FileDetectionResult => ({
    ok: false,
    problem: {key: `file.${reason}`, values: {name, kinds: formatKindNames(wanted), ...values}},
  })
  const isInMemory = source instanceof Uint8Array
  if ((isInMemory ? source.length : source.size) === 0) return refuse('empty')
  const {found, format} = await (isInMemory ? inspectBytes(source, extension) : inspectContent(source, extension))
  const kind = wanted.find((each) => each === format)
  if (!kind && found === 'cfb') return refuse(wanted.includes('doc') ? 'lockedOffice' : 'oldOffice')
  if (!kind) return found ? refuse('otherKind', {found}) : refuse('unknownKind')
  const {mediaType, extensions} = kinds[kind] as Kind
  if (extensions.includes(extension)) return {ok: true, name, mediaType}
  // Reject the file instead of correcting its extension if either the extension or the content indicates plain text.
  // Detection is unreliable for text: a script is also text, and a text file may begin with the signature of another
  // format.
  if (extension !== '' && (plainText.has(kind) || plainText.has(extension)))
    return refuse('misnamed', {extension, found: kind})
  // Replace a wrong extension, which phones and chat apps often give pictures. In a name like 'ภาพ 12.10.69', the last
  // part is not an extension and stays.
  const stem = knownExtensions.has(extension) ? name.slice(0, -extension.length - 1) : name
  return {ok: true, name: sanitiseFileName(`${stem}.${extensions[0]}`), mediaType}
}

/** `found` is the type that the bytes show. `format` is the same, except that it tells old Office formats apart. */
async function inspectBytes(bytes: Uint8Array, extension: string) {
  const found = await detectContentKind(bytes, extension)
  return {found, format: found === 'cfb' ? detectLegacyOfficeFormat(bytes, extension) : found}
}

const inspections = new WeakMap<FileContent, Map<string, ReturnType<typeof inspectBytes>>>()

/** Inspects an upload once. Most uploads are checked when their form is validated, and again when they are stored. */
const inspectContent = (content: FileContent, extension: string) =>
  inspections
    .getOrInsert(content, new Map())
    .getOrInsertComputed(extension, () => withWholeContent(content, (bytes) => inspectBytes(bytes, extension)))

const plainText = new Set(['txt', 'csv'])
const knownExtensions = new Set(Object.values(kinds).flatMap(({extensions}): readonly string[] => extensions))

/** Returns an error for each attachment whose file type is not accepted anywhere. */
export async function validateFileKinds(files: readonly {name: string; content: FileContent}[]): Promise<Problem[]> {
  const problems: Problem[] = []
  for (const {name, content} of files) {
    const known = await detectFileKind(name, content)
    if (!known.ok && !(await detectFileKind(name, content, legacyOfficeFileKinds)).ok)
      problems.push({field: 'files', message: known.problem})
  }
  return problems
}

const formatKindNames = (some: readonly FileKind[]) => some.map((kind) => kind.toUpperCase()).join(', ')

/**
 * Detects a file's type and returns its usual extension. TXT and CSV cannot be told apart by content, so the file's
 * extension decides.
 */
async function detectContentKind(bytes: Uint8Array, extension: string): Promise<string | null> {
  const found = await (await import('file-type')).fileTypeFromBuffer(bytes)
  if (found) return found.ext
  if (!isText(bytes)) return null
  return extension === 'csv' ? 'csv' : 'txt'
}

/**
 * Whether the bytes are text: no control characters except tab, line and page breaks. UTF-16 needs its byte order mark.
 */
function isText(bytes: Uint8Array): boolean {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return !controls.test(new TextDecoder('utf-16le').decode(bytes))
  return !bytes.some((byte) => byte < 0x20 && byte !== 9 && byte !== 10 && byte !== 12 && byte !== 13)
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
const controls = /[\u0000-\u0008\u000b\u000e-\u001f]/
// biome-ignore lint/suspicious/noControlCharactersInRegex: a name has none, nor marks that turn its end around
const unwanted = /[\u0000-\u001f\u007f\u200e\u200f\u202a-\u202e\u2066-\u2069"<>|:*?]/g

const maxNameLength = 120

/**
 * The last part of a path, without characters that a file name should not contain, at most 120 characters; never empty.
 */
export function sanitiseFileName(input: string): string {
  const base = input.split(/[/\\]/).at(-1) ?? ''
  const clean = cleanText(base.replace(unwanted, '')).replace(/^\.+/, '').trim()
  const extension = extname(clean).slice(0, 12)
  const stem = clean.slice(0, clean.length - extname(clean).length)
  return `${stem.slice(0, maxNameLength - extension.length).trim() || 'file'}${extension}`
}
