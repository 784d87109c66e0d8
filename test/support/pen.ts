import type {ExecutionContext} from 'ava'
import type {Client} from './app.ts'
import {samples} from './files.ts'

/** The proposer of a paper records its last signature from the scan, and takes it back. */
export function penOf(t: ExecutionContext, client: Client, paper: string, signer: string) {
  const versionAt = async (path: string) =>
    /name="version" value="(\d+)"/.exec((await client.get(path)).text)?.[1] ?? '0'
  return {
    async record(outcome: string, signedOn: string) {
      const fields = {signer, outcome, signedOn, version: await versionAt(`${paper}/paper`)}
      const scan = {field: 'scan', name: 'ฉบับลงนาม.pdf', bytes: samples.pdf}
      t.is((await client.upload(`${paper}/paper`, fields, scan)).status, 303)
    },
    async takeBack() {
      const stepId = (await client.getJson(paper)).json().steps.at(-1).id
      const version = await versionAt(`${paper}/mistake`)
      return (await client.post(`${paper}/mistake`, {stepId, reason: 'พิมพ์ผิด', version})).status
    },
  }
}
