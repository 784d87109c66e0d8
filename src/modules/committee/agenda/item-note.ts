// A private note on an agenda item. Neither the secretary nor anybody else can read it, and the trail does not contain
// it.
import {decryptFieldText, encryptFieldText, type Keys} from '#lib'
import type {ItemNoteTable} from './tables.ts'

const purpose = 'item_note.text'

export const encryptItemNote = (keys: Pick<Keys, 'field'>, text: string): string =>
  encryptFieldText(keys, purpose, text)

/** Decrypts a private note. Returns null if its key is lost, for example after a restore without keys. */
export function decryptItemNote(keys: Pick<Keys, 'field'>, {textSealed}: ItemNoteTable): string | null {
  try {
    return decryptFieldText(keys, purpose, textSealed)
  } catch {
    return null
  }
}
