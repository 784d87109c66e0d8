import type {Deps} from '#core'
import {sessionCookie} from '#services/accounts'
import {planJob} from '#services/jobs'
import type {Client} from './app.ts'

type Person = {name: string; why?: string; shut?: string | null}
type People = {duties: Person[]; bars: Person[]; mentioned: string | null}

export type DocketPage = {sections: {aside: {view: string; model: People}[]}}

export const peopleOf = ({sections}: DocketPage): People =>
  sections.aside.find(({view}) => view === 'integrity/docket/_people')?.model as People

/** The address of the first such form that the page of a docket offers; empty if it offers none. */
export const wayTo = (page: object, form: string): string =>
  new RegExp(`"form":"${form}","label":"[^"]+","href":"([^"]+)"`).exec(JSON.stringify(page))?.[1] ?? ''

/** Another day begins; sessions go on. */
export function onDay({clock}: Deps, day: string): void {
  clock.today = () => day
}

export const planGuard = ({db}: Deps) => planJob(db, {kind: 'integrity.guard'})

/** The administrator makes a link for an account without a powerful role, and uses it himself. */
export async function takeOver(admin: Client, {accountId}: {accountId: string}): Promise<Client> {
  const [link = ''] = /\/links\/[\w-]{20,}/.exec((await admin.post(`/accounts/${accountId}/links`)).text) ?? []
  const password = 'ม้าสีหมอก ข้ามโขง 2570 x'
  const {headers} = await admin.as(null).post(link, {password, passwordAgain: password})
  const cookie = headers.getSetCookie().find((each) => each.startsWith(sessionCookie))
  if (!cookie) throw new Error('the link did not sign in')
  return admin.as(cookie.split(';')[0] ?? '')
}
