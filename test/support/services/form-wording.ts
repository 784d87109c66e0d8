import type {ExecutionContext} from 'ava'
import type {Client} from '../client.ts'
import {submitEditedWording} from './wording.ts'

export const addedWordingSentencePattern = /ทั้งนี้ ตามที่ได้หารือกันแล้ว/
const addSentence = (text: string): string => `${text}\n${addedWordingSentencePattern.source}`

/** Follows a page's link to the wording editor, checks that the outsider is refused, and adds a sentence. Returns the editor. */
export async function addSentenceViaWordingEditor(
  t: ExecutionContext,
  page: string,
  author: Client,
  outsider: Client,
): Promise<string> {
  const editor = /\/documents\/[\w-]+\/\w+\/wording/.exec((await author.get(page)).text)?.[0]
  if (!editor) throw new Error(`${page} has no link to the wording editor`)
  t.true([403, 404].includes((await outsider.get(editor)).status), editor)
  t.is((await submitEditedWording(author, editor, addSentence)).status, 303, editor)
  return editor
}
