// Opens and sends the forms that record, correct and withdraw a signature.
import type {Deps} from '#core'
import {listDecisionSteps} from '#services/approvals'
import {signaturePath} from '#services/signatures'
import type {Client, TestResponse} from '../client.ts'
import {buildNamedPdfUpload} from './stored-files.ts'

export const signatureScan = buildNamedPdfUpload('signed.pdf', 'scans')

/** Opens a signature's form. The address of a paper leads to its signature, if it has one. `form` is missing if refused. */
export async function openSignatureForm(client: Client, address: string) {
  const first = await client.getJson(address)
  const path = first.location ?? address
  const page = first.location ? await client.getJson(path) : first
  return {...(page.status === 200 && page.json()), path}
}

/** Sends a signature's form, by default with its current version. Values that `fields` leaves out stay as they are. */
export async function submitSignatureForm(
  client: Client,
  address: string,
  fields: Record<string, string | string[]> = {},
  files?: Parameters<Client['upload']>[2],
): Promise<TestResponse> {
  const {path, form} = await openSignatureForm(client, address)
  const body = {version: String(form?.version ?? 0), ...fields}
  return files ? client.upload(path, body, files) : client.post(path, body)
}

/** Lists the IDs of the scans that a signature's form offers to remove. */
export async function listRemovableScans(client: Client, address: string): Promise<string[]> {
  const {form} = await openSignatureForm(client, address)
  return form.fields.wrongScans.options.map(({value}: {value: string}) => value)
}

/** Matches the address of the signature's form on the print page of an archived document. */
export const signatureFormPattern = /\/signatures\/\w+\/correction|\/documents\/[\w/-]+\/originals\/\d+/

export async function findSignatureFormLink(client: Client, print: string): Promise<string> {
  const {status, text} = await client.get(print)
  const [link] = signatureFormPattern.exec(text) ?? []
  if (!link) throw new Error(`${print} answered ${status} without a link to the form of its signature`)
  return link
}

/** Finds the address that withdraws the signature of a request's step, whether or not the request's page offers it. */
export async function findStepWithdrawalPath({db}: Deps, request: string, at = 0): Promise<string> {
  const signatureId = (await listDecisionSteps(db, request.slice(-26))).at(at)?.signatureId
  if (!signatureId) throw new Error(`step ${at} of ${request} is not signed`)
  return `${signaturePath(signatureId)}/withdrawal`
}
