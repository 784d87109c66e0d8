import type {ExecutionContext} from 'ava'
import {signatureFormPattern} from '../../services/signatures.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../services/wording.ts'
import type {TestPersonWithClient} from './audit-office.ts'

/** Returns the address of the wording editor to which a page links. */
export async function findWordingEditorLink({client}: TestPersonWithClient, page: string): Promise<string> {
  const {status, text} = await client.get(page)
  const [editor] = /\/documents\/[\w-]+\/\w+\/wording/.exec(text) ?? []
  if (!editor) throw new Error(`${page} answered ${status} without a link to the wording editor`)
  return editor
}

/**
 * Opens the wording editor that the page `from` links to, and adds a sentence as `author`. Asserts that the user
 * `other` is denied access and that the printed draft has the sentence.
 * @returns A function that asserts that the issued document has the sentence and can no longer be edited.
 */
export async function editWordingAndAssertAccess(
  t: ExecutionContext,
  author: TestPersonWithClient,
  other: TestPersonWithClient,
  {print, from = print}: {print: string; from?: string},
) {
  const editor = await findWordingEditorLink(author, from)
  const sentence = `ข้อความเพิ่มเติมของ ${editor.split('/')[2]} เท่านั้น`
  const assertPrinted = async () =>
    t.true((await fetchPrintedDocumentText(author.client, print)).includes(sentence), print)
  t.true([403, 404].includes((await other.client.get(editor)).status), editor)
  t.is(
    (await submitEditedWording(author.client, editor, (text) => text.replace('\n', `\n${sentence}\n`))).status,
    303,
    editor,
  )
  await assertPrinted()
  return async () => {
    await assertPrinted()
    t.regex((await author.client.get(print)).text, signatureFormPattern, `${print} is archived`)
    t.true([404, 409].includes((await author.client.get(editor)).status), editor)
  }
}
