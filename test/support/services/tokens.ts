import {modules} from '#app/modules.ts'
import {listTokenAreas} from '#services/api'
import type {Client} from '../app.ts'

export const defaultTokenInput = {
  name: 'รายงานใน Excel',
  areas: listTokenAreas(modules),
  access: 'write',
  lastDay: '2027-04-15',
}

/** Creates an API client that sends a bearer token, and no cookie or origin. */
export function apiClientWithToken(client: Client, secret: string) {
  const headers = {authorization: `Bearer ${secret}`, origin: '', accept: '*/*'}
  const nobody = client.as(null)
  return {
    secret,
    get: (path: string) => nobody.get(path, headers),
    post: (path: string, fields: Record<string, string> = {}) => nobody.post(path, fields, headers),
  }
}

/** Creates an API token for a user, and returns an API client that uses it. */
export async function createApiClient(owner: Client, fields: Partial<typeof defaultTokenInput> = {}) {
  const made = await owner.postJson('/account/tokens', {...defaultTokenInput, ...fields})
  if (made.status !== 201) throw new Error(made.text)
  return {...apiClientWithToken(owner, made.json().token), id: String(made.json().id)}
}
