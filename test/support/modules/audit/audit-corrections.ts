import type {ExecutionContext} from 'ava'
import type {TestPersonWithClient} from './audit-office.ts'
import {extractFormErrors} from './audit-plans.ts'

type User = Pick<TestPersonWithClient, 'client'>

/** Returns a page's links for withdrawing an entry that was made in error. */
export const listWithdrawalLinks = async ({client}: User, page: string, part = ''): Promise<string[]> =>
  (await client.get(page)).text.match(new RegExp(`(?<=href=")[^"]*${part}[^"]*/mistake(?=")`, 'g')) ?? []

/**
 * Submits a form with its prefilled values, a reason and `changes`, and asserts the response status.
 * @returns The response's HTML.
 */
export async function resubmitForm(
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
  t.is(sent.status, status, `${path}: ${extractFormErrors(sent.text)}`)
  return sent.text
}
