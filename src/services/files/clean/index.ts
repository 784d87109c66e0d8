// Strips a file's metadata: author, device, place and time. Its content stays.
import {extname} from 'node:path'
import type {Tx} from '#core'
import {invalid, type Problem, releaseBuffer, storeTemporarily, withWholeContent} from '#lib'
import type {CleanedFile, MetadataCleaner} from '#lib/file-kinds'
import {detectFileKind, type FileKind, stripJpegMetadata, stripPngMetadata, stripWebpMetadata} from '#lib/file-kinds'
import type {Upload} from '#web'
import {attachUploads} from '../attachments.ts'
import {stripOfficeFileMetadata} from './office.ts'
import {stripPdfMetadata} from './pdf.ts'
import {stripMp3Metadata, stripMp4Metadata, stripWavMetadata} from './recordings.ts'

const leaveUnchanged: MetadataCleaner = (bytes) => ({bytes, isClean: true})

const forExtensions = (extensions: string, cleaner: MetadataCleaner) =>
  extensions.split(' ').map((each) => [each, cleaner] as const)

/** Cleaners by extension, which was already checked against the content. */
const cleaners = new Map([
  ...forExtensions('jpg jpeg', stripJpegMetadata),
  ...forExtensions('png', stripPngMetadata),
  ...forExtensions('webp', stripWebpMetadata),
  ...forExtensions('pdf', stripPdfMetadata),
  ...forExtensions('docx xlsx pptx odt ods', stripOfficeFileMetadata),
  ...forExtensions('mp4 m4a mov 3gp', stripMp4Metadata),
  ...forExtensions('mp3 aac', stripMp3Metadata),
  ...forExtensions('wav', stripWavMetadata),
  // These formats have no metadata.
  ...forExtensions('txt csv amr', leaveUnchanged),
])

/** Removes a file's metadata. A damaged file or an unsupported format is returned with `isClean` false. */
export async function stripFileMetadata(extension: string, bytes: Buffer): Promise<CleanedFile> {
  try {
    return (await cleaners.get(extension)?.(bytes)) ?? {bytes, isClean: false}
  } catch {
    return {bytes, isClean: false}
  }
}

export type CleanedUpload = Upload & Pick<CleanedFile, 'isClean'>

/** Validates the size and type of uploaded files, and returns the errors by form field. */
export async function validateUploads(
  uploads: readonly Upload[],
  megabytes: number,
  kinds?: readonly FileKind[],
): Promise<Problem[]> {
  const problems: Problem[] = []
  for (const {field, name, content} of uploads) {
    const size = Math.ceil(content.size / 1024 / 1024)
    const known = await detectFileKind(name, content, kinds)
    if (size > megabytes) problems.push({field, message: {key: 'file.tooLarge', values: {name, megabytes, size}}})
    else if (!known.ok) problems.push({field, message: known.problem})
  }
  return problems
}

/**
 * Removes the metadata from uploads and gives them neutral names.
 * @throws Refusal invalid if a file type is not accepted
 */
export async function stripUploadMetadata(uploads: readonly Upload[]): Promise<CleanedUpload[]> {
  const cleaned: CleanedUpload[] = []
  for (const [at, {field, name, content}] of uploads.entries())
    await withWholeContent(content, async (original) => {
      const known = await detectFileKind(name, original)
      if (!known.ok) throw invalid([{field, message: known.problem}])
      const extension = extname(known.name).slice(1).toLowerCase()
      const {bytes, isClean} = await stripFileMetadata(extension, original)
      cleaned.push({field, name: `ไฟล์-${at + 1}.${extension}`, content: await storeTemporarily([bytes]), isClean})
      releaseBuffer(bytes)
    })
  return cleaned
}

/** Whether a file has one of the neutral names that `stripUploadMetadata` assigns. */
export const hasAnonymisedFileName = ({name}: Pick<Upload, 'name'>): boolean => /^ไฟล์-\d+\.\w+$/.test(name)

/**
 * Quarantines the files that may still contain metadata, by attaching them to a record that no one may read.
 * @returns the clean files, which officers may see
 */
export async function quarantineFilesWithMetadata(
  tx: Tx,
  files: readonly CleanedUpload[],
  owner: Omit<Parameters<typeof attachUploads>[2], 'unitId'>,
): Promise<CleanedUpload[]> {
  const unclean = files.filter(({isClean}) => !isClean)
  await attachUploads(tx, unclean, {...owner, unitId: null})
  return files.filter(({isClean}) => isClean)
}
