import type {Upload} from '#web'

/** A small text file, as uploaded with a form. */
export const buildTextFileUpload = (name: string, text: string): Upload => ({
  field: 'files',
  name,
  bytes: Buffer.from(`\uFEFF${text}\n`, 'utf8'),
})
