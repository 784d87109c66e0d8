import type {ExecutionContext} from 'ava'
import type {Client} from '../../client.ts'
import {findSignatureFormLink, signatureScan, submitSignatureForm} from '../../services/signatures.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../services/wording.ts'

export const addedLetterSentence = 'ติดต่อสอบถามได้ในเวลาราชการ'

/**
 * Returns test functions with which `author` edits a letter's wording and records its document number. `reader` is a
 * user who may read the letters, and must be denied access to the editor.
 */
export function createLetterEditingActions(t: ExecutionContext, author: Client, reader: Client) {
  let count = 900

  async function linkOn(page: string, part: string): Promise<string> {
    const href = new RegExp(`href="(/documents/[^"]*${part}[^"]*)"`).exec((await author.get(page)).text)?.[1]
    t.truthy(href, `${page} links to ${part}`)
    return href ?? ''
  }

  /** Follows a page's link to the wording editor, adds a sentence, and returns the editor's address. */
  async function addSentence(page: string, part = '/wording'): Promise<string> {
    const editor = await linkOn(page, part)
    t.true([403, 404].includes((await reader.get(editor)).status), editor)
    t.is((await submitEditedWording(author, editor, (text) => `${text}\n${addedLetterSentence}`)).status, 303, editor)
    return editor
  }

  /**
   * Edits the wording of an archived letter that has no number yet, then records its number, date and signed scan.
   * Asserts that the printout shows the edit and that the wording is now locked.
   */
  async function rewordAndNumber(print: string): Promise<void> {
    const editor = await addSentence(print)
    const form = await findSignatureFormLink(author, print)
    const letter = `มห 0017.1/${++count}`
    const fields = {paperNumber: letter, doneOn: '15/1/2570'}
    t.is((await submitSignatureForm(author, form, fields, signatureScan)).status, 303, form)
    const printed = await fetchPrintedDocumentText(author, print)
    t.regex(printed, new RegExp(`${letter}.*${addedLetterSentence}.*ผู้ว่าราชการจังหวัด`, 's'))
    t.notRegex(printed, /ปฏิบัติราชการแทน|หนังสือฉบับที่สอง|\.{5}/)
    t.is((await author.get(editor)).status, 409)
  }
  return {linkOn, addSentence, rewordAndNumber}
}
