import {contentFromBytes} from '#lib'
import type {Upload} from '#web'

/** Turns a file that a test would send into the upload that an action receives. */
export const toUpload = ({field, name, bytes}: {field: string; name: string; bytes: Uint8Array}): Upload => ({
  field,
  name,
  content: contentFromBytes(bytes),
})
