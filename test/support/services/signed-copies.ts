import type {ExecutionContext} from 'ava'
import type {Client} from '../client.ts'
import {signatureScan} from './signatures.ts'

/**
 * Records the first signed copy of a document through the link on its print page, and asserts that only the author can
 * do so and open the scan. Returns the address of the form.
 */
export async function recordSignedCopy(t: ExecutionContext, author: Client, other: Client, print: string) {
  const [form = ''] = /\/documents\/[\w/-]+\/signed-copies/.exec((await author.get(print)).text) ?? []
  t.not(form, '', print)
  const record = (client: Client) => client.upload(form, {paperNumber: 'มห 901', doneOn: '15/1/2570'}, signatureScan)
  t.true([403, 404].includes((await record(other)).status), print)
  t.is((await record(author)).status, 303, print)
  const scan = `${form}/1/scan`
  t.true((await author.get(print)).text.includes(scan), print)
  t.regex((await author.get(scan)).text, /^%PDF/, print)
  t.true([403, 404].includes((await other.get(scan)).status), print)
  return form
}

/** Finds the address that corrects a signed copy, in the list on the form that records another. */
export async function findSignedCopyForm(client: Client, form: string, paperNumber: string): Promise<string> {
  const {items} = (await client.getJson(form)).json().callout
  return items.find(({text}: {text: string}) => text.includes(paperNumber)).href
}
