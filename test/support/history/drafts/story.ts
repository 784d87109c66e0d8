// What the stories of `test/services/history/drafts.http.test.ts` share.
import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Client} from '../../app.ts'
import {buildPdfUpload} from '../../formats/pdf.ts'
import {extractErrorText} from '../../modules/committee/meetings.ts'
import {prefilledValues} from '../../modules/personnel/official-form.ts'

/** A story writes this text into a draft, and replaces it with `releasedText` before the record is released. */
export const deletedText = 'ประโยคที่ลบออกแล้ว'
export const releasedText = 'ประโยคที่ส่งออกไป'

type ReleasedRecord = {
  deps: Deps
  /** The person to whom the record was released. */
  reader: Client
  /** The reader's pages of the record. The pages that they link to below their own address are read too. */
  pages: string[]
  /** Somebody who must still find the deleted text. Absent if the trail does not store that text. */
  author?: Client
}

/** Drafts a record in private, changes it, and releases it. */
export type Story = (t: ExecutionContext) => Promise<ReleasedRecord>

/** Opens a form, and submits its values with these changes. */
export async function changeForm(t: ExecutionContext, by: Client, path: string, changes: Record<string, string> = {}) {
  const {action = path, form} = (await by.getJson(path)).json()
  const {status, text, location} = await by.post(action, {...prefilledValues(form), ...changes})
  t.is(status, 303, `${path}: ${extractErrorText(text)}`)
  return location?.replace(/[?#].*/, '') ?? ''
}

/** Uploads a PDF whose name and content are `text`. */
export async function uploadNamedFile(t: ExecutionContext, by: Client, path: string, text: string, field = 'files') {
  const {status} = await by.upload(path, {}, {...(await buildPdfUpload(`${text}.pdf`, text)), field})
  t.is(status, 303, path)
}

/** Returns the ID of the file that `uploadNamedFile` stored. */
export const findNamedFileId = async ({db}: Deps, text: string): Promise<string> =>
  (await db.selectFrom('file').select('id').where('name', '=', `${text}.pdf`).executeTakeFirstOrThrow()).id
