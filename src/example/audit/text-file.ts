import {contentFromBytes} from '#lib'
import type {Upload} from '#web'

/** A small text file, as uploaded with a form. */
export const buildTextFileUpload = (name: string, text: string): Upload => ({
  field: 'files',
  name,
  content: contentFromBytes(Buffer.from(`\uFEFF${text}\n`, 'utf8')),
})
