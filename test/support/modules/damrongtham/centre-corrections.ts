import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {readPreviewHash, unescapeTemplateHtml} from '../../pages/html.ts'

export const centreCorrectionReason = 'พิมพ์ผิด'

export type CentreFormFields = Record<string, string | string[]>

/** Posts a correction form as JSON, with a reason and the form's current version. */
export async function postCorrectionJson(who: Client, path: string, fields: CentreFormFields = {}) {
  const {form} = (await who.getJson(path)).json()
  return who.postJson(path, {version: form?.version, reason: centreCorrectionReason, ...fields})
}

export const listRejectedCorrectionFields = async (...sent: Parameters<typeof postCorrectionJson>) =>
  Object.keys((await postCorrectionJson(...sent)).json().error?.fields ?? {})

/**
 * Submits a correction form as a browser does, confirms any warning, and asserts success.
 * @returns The confirmation page's HTML, or an empty string if there was none.
 */
export async function submitAndConfirm(
  t: ExecutionContext,
  who: Client,
  path: string,
  fields: CentreFormFields = {},
): Promise<string> {
  const {status, text} = await who.get(path)
  t.is(status, 200, path)
  const sent = {
    version: /name="version" value="(\d+)"/.exec(text)?.[1] ?? '0',
    seen: readPreviewHash({text}),
    reason: centreCorrectionReason,
    ...fields,
  }
  const first = await who.post(path, {...sent, confirmed: 'none'})
  const confirmed = /name="confirmed" value="(\w+)"/.exec(first.text)?.[1] ?? ''
  const last = first.status === 409 ? await who.post(path, {...sent, confirmed}) : first
  t.is(last.status, 303, `${path} ${/field-error[^>]*>(.*)/.exec(last.text)?.[1]}`)
  t.is((await who.get(last.location ?? '')).status, 200)
  return first.status === 409 ? unescapeTemplateHtml(first.text) : ''
}
