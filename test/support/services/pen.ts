import type {ExecutionContext} from 'ava'
import type {Client} from '../app.ts'
import {confirmAsSecondPerson} from '../modules/personnel/comparison.ts'
import {sampleFileBytes} from './files.ts'

/**
 * Returns functions with which a request's submitter records its last signature from a scan, and withdraws that
 * signature.
 */
export function createPaperSignatureActions(t: ExecutionContext, client: Client, paper: string, signer: string) {
  const versionAt = async (path: string) =>
    /name="version" value="(\d+)"/.exec((await client.get(path)).text)?.[1] ?? '0'
  return {
    /**
     * Enters the handwritten signature with its scan. If `second` is given, that user then checks the entry against the
     * scan. This check is required when the request concerns the user who enters the signature.
     */
    async record(outcome: string, signedOn: string, second?: Client) {
      const fields = {signer, outcome, signedOn, version: await versionAt(`${paper}/paper`)}
      const scan = {field: 'scan', name: 'ฉบับลงนาม.pdf', bytes: sampleFileBytes.pdf}
      const sent = await client.upload(`${paper}/paper`, fields, scan)
      t.is(sent.status, 303)
      if (second) await confirmAsSecondPerson(second, sent)
    },
    async takeBack() {
      const form = (await client.getJson(paper)).json().steps.at(-1).withdraw
      return (await client.post(form, {reason: 'พิมพ์ผิด', version: await versionAt(form)})).status
    },
  }
}
