import {deepStrictEqual, strictEqual} from 'node:assert'
import {modules} from '#app/modules.ts'
import {pluckIds} from '#lib'
import {listTokenAreas} from '#services/api'
import {findOperation} from '#services/api/find-operation.ts'
import {withQuery} from '#web'
import type {Client, TestResponse} from '../app.ts'

export const defaultTokenInput = {
  name: 'รายงานใน Excel',
  areas: listTokenAreas(modules),
  access: 'write',
  lastDay: '2027-04-15',
}

/**
 * Requires that a successful answer has exactly the fields of its operation's schema.
 * @throws Error if it has not
 */
async function requireDescribedAnswer(method: string, path: string, sending: Promise<TestResponse>) {
  const response = await sending
  const {operation} = (await findOperation({modules}, method, path.split('?')[0] ?? '')) ?? {}
  if (response.status < 300 && operation && typeof operation.answer !== 'string') {
    strictEqual(response.status, operation.status ?? 200)
    deepStrictEqual(response.json(), operation.answer.parse(response.json()))
  }
  return response
}

/** Creates an API client that sends a bearer token, and no cookie or origin. It checks each answer against its schema. */
export function apiClientWithToken(client: Client, secret: string) {
  const headers = {authorization: `Bearer ${secret}`, origin: '', accept: '*/*'}
  const nobody = client.as(null)
  const post = (path: string, sending: Promise<TestResponse>) => requireDescribedAnswer('POST', path, sending)
  return {
    secret,
    get: (path: string) => requireDescribedAnswer('GET', path, nobody.get(path, headers)),
    post: (path: string, fields: Record<string, string | string[]> = {}) =>
      post(path, nobody.post(path, fields, headers)),
    postJson: (path: string, fields: object = {}) => post(path, nobody.postJson(path, fields, headers)),
    upload: (...[path, fields, files]: Parameters<Client['upload']>) =>
      post(path, nobody.upload(path, fields, files, headers)),
  }
}

export type ApiClient = ReturnType<typeof apiClientWithToken>

/** Answers each question of a 409 with its first choice, as the field `answers` takes it. */
export const answerAll = ({json}: TestResponse): Record<string, string> =>
  Object.fromEntries(json().error.questions.map(({id, choices}: {id: string; choices: string[]}) => [id, choices[0]]))

/** Follows `next` and returns all pages of a list. */
export async function readAllPages(program: ApiClient, path: string) {
  const pages = []
  for (let next: string | null = path; next; next = pages.at(-1).next) {
    const {status, text, json} = await program.get(next)
    strictEqual(status, 200, `${next}: ${text}`)
    pages.push(json())
  }
  return pages
}

/** Creates an API token for a user, and returns an API client that uses it. */
export async function createApiClient(owner: Client, fields: Partial<typeof defaultTokenInput> = {}) {
  const made = await owner.postJson('/account/tokens', {...defaultTokenInput, ...fields})
  if (made.status !== 201) throw new Error(made.text)
  return {...apiClientWithToken(owner, made.json().token), id: String(made.json().id)}
}

/** Reads all pages of a list's changes, and returns the ids of its items and of its removed records, each sorted. */
export async function readChangedIds(program: ApiClient, path: string, changedSince: string) {
  const pages = await readAllPages(program, withQuery(path, {changedSince}))
  return {
    items: pages.flatMap(({items}) => pluckIds(items)).sort(),
    removed: pages.flatMap(({removed}): string[] => removed).sort(),
  }
}
