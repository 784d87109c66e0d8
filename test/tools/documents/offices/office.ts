// Defines a running test installation that supplies sample documents, and functions that submit its forms.
import type {Deps} from '#core'
import type {Client} from '../../../support/app.ts'
import {extractErrorText} from '../../../support/modules/committee/meetings.ts'
import {prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import type {TestAccountName} from '../../../support/permissions/addresses.ts'
import {disablePermissionReplay} from '../../../support/permissions/replay.ts'
import type {SampleCandidate} from '../candidates.ts'
import {applyRealisticNames} from './realistic-names.ts'

export type SampleOffice = {
  deps: Deps
  clientFor(reader: TestAccountName): Client
  /**
   * Extra sample documents that cannot be discovered by querying the database. An example is a document that appears
   * only in the response to a submitted form.
   */
  extras?: SampleCandidate[]
}

export type SampleFormFields = Record<string, string | string[]>

/**
 * Wraps a fixture from `test/support` as an office in which one user reads every document. Permissions are tested
 * elsewhere.
 */
export async function buildSingleUserSampleOffice(deps: Deps, reader: Client): Promise<SampleOffice> {
  disablePermissionReplay(deps)
  await applyRealisticNames(deps)
  return {deps, clientFor: () => reader}
}

/**
 * Posts form fields and returns the path that the response redirects to.
 * @throws Error if the form is rejected.
 */
export async function postFormOrThrow(client: Client, path: string, fields: SampleFormFields): Promise<string> {
  const {status, location, text} = await client.post(path, fields)
  if (status !== 303 || !location) throw new Error(`${path} answers ${status}: ${extractErrorText(text)}`)
  return location.replace(/[?#].*/, '')
}

/** Opens a form and submits its prefilled values, overridden by `typed`. */
export async function submitPrefilledForm(client: Client, path: string, typed: SampleFormFields = {}): Promise<string> {
  const page = await client.getJson(path)
  if (page.status !== 200) throw new Error(`${path} answers ${page.status}: ${page.text}`)
  const {action, form, hidden} = page.json()
  const unseen = (hidden ?? []).map(({name, value}: {name: string; value: string}) => [name, value])
  return postFormOrThrow(client, action ?? path, {...prefilledValues(form), ...Object.fromEntries(unseen), ...typed})
}
