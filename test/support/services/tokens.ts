import {modules} from '#app/modules.ts'
import {areasOf} from '#services/api'
import type {Client} from '../app.ts'

export const usualToken = {name: 'รายงานใน Excel', areas: areasOf(modules), access: 'write', lastDay: '2027-04-15'}

/** Asks as a program does: with a token, and without a cookie or an origin. */
export function programWith(client: Client, secret: string) {
  const headers = {authorization: `Bearer ${secret}`, origin: '', accept: '*/*'}
  const nobody = client.as(null)
  return {
    secret,
    get: (path: string) => nobody.get(path, headers),
    post: (path: string, fields: Record<string, string> = {}) => nobody.post(path, fields, headers),
  }
}

/** A program with a token that this person makes on his page. */
export async function programOf(owner: Client, fields: Partial<typeof usualToken> = {}) {
  const made = await owner.postJson('/account/tokens', {...usualToken, ...fields})
  if (made.status !== 201) throw new Error(made.text)
  return {...programWith(owner, made.json().token), id: String(made.json().id)}
}
