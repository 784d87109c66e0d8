import type {ExecutionContext} from 'ava'
import type {Staff} from './audit-office.ts'
import {problemsOf} from './audit-plans.ts'

type User = Pick<Staff, 'client'>

/** The links of a page that withdraw one of its entries. */
export const mistakeLinks = async ({client}: User, page: string, part = ''): Promise<string[]> =>
  (await client.get(page)).text.match(new RegExp(`(?<=href=")[^"]*${part}[^"]*/mistake(?=")`, 'g')) ?? []

/** Sends a form as it is shown, with a reason and these changes, and expects the status. @returns the page that comes back */
export async function resend(
  t: ExecutionContext,
  {client}: User,
  path = '',
  changes: Record<string, string> = {},
  status = 303,
) {
  const {form, action = path} = (await client.getJson(path)).json()
  const shown = Object.entries<{value?: string}>(form?.fields ?? {}).map(([name, {value}]) => [name, value ?? ''])
  const sent = await client.post(action, {
    ...Object.fromEntries(shown),
    version: String(form?.version ?? 0),
    reason: 'พิมพ์ผิด',
    ...changes,
  })
  t.is(sent.status, status, `${path}: ${problemsOf(sent.text)}`)
  return sent.text
}
