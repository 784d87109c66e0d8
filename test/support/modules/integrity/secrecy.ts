import type {Deps} from '#core'
import {sessionCookie} from '#services/accounts'
import {scheduleJob} from '#services/jobs'
import type {Client} from '../../app.ts'

type Person = {name: string; why?: string; shut?: string | null}
type People = {duties: Person[]; bars: Person[]; mentioned: string | null}

export type DocketPage = {sections: {aside: {view: string; model: People}[]}}

export const findDocketPeoplePanel = ({sections}: DocketPage): People =>
  sections.aside.find(({view}) => view === 'integrity/docket/_people')?.model as People

/** Returns the URL of the first form with this name that a docket's page offers, or an empty string. */
export const findDocketFormUrl = (page: object, form: string): string =>
  new RegExp(`"form":"${form}","label":"[^"]+","href":"([^"]+)"`).exec(JSON.stringify(page))?.[1] ?? ''

/** Sets the current date without expiring any session. */
export function setCurrentDay({clock}: Deps, day: string): void {
  clock.today = () => day
}

export const scheduleDocketGuardJob = ({db}: Deps) => scheduleJob(db, {kind: 'integrity.guard'})

/**
 * Takes over an account without a privileged role: the administrator creates its password setup link and uses it.
 * Returns the signed-in client.
 */
export async function takeOverAccount(admin: Client, {accountId}: {accountId: string}): Promise<Client> {
  const [link = ''] = /\/links\/[\w-]{20,}/.exec((await admin.post(`/accounts/${accountId}/links`)).text) ?? []
  const password = 'ม้าสีหมอก ข้ามโขง 2570 x'
  const {headers} = await admin.as(null).post(link, {password, passwordAgain: password})
  const cookie = headers.getSetCookie().find((each) => each.startsWith(sessionCookie))
  if (!cookie) throw new Error('the link did not sign in')
  return admin.as(cookie.split(';')[0] ?? '')
}
