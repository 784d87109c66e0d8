// The provider's link on the sign-in page, and who may still use a password. Neither contacts the provider.
import {type Deps, type Reader, signOnProvider} from '#core'
import {Refusal} from '#lib'
import {readSetting} from '#services/settings'
import {holdersOf} from '../role-grant.store.ts'
import {issuerHashOf, linkOfAccount} from './sign-on.store.ts'

export const passwordsAreOff = async (db: Reader, today: string): Promise<boolean> =>
  (await readSetting(db, 'signOn.passwords', today)) === 'off'

export const signOnPath = (to: string): string => (to === '/' ? '/sign-on' : `/sign-on?to=${encodeURIComponent(to)}`)

/** This is a link, not a form, because the content security policy lets no form lead to another host. */
export async function signOnOffer({config, db, clock}: Deps, to: string) {
  const provider = signOnProvider(config)
  return provider && {name: provider.name, href: signOnPath(to), only: await passwordsAreOff(db, clock.today())}
}

/**
 * Where the office has switched passwords off, they still serve administrators, and outsiders who have no file and
 * were never linked. @throws Refusal conflict
 */
export async function admitPassword(deps: Deps, db: Reader, account: {id: string; officialId: string | null}) {
  const provider = signOnProvider(deps.config)
  const today = deps.clock.today()
  if (!provider || !(await passwordsAreOff(db, today))) return
  if ((await holdersOf(db, 'administrator', today)).includes(account.id)) return
  if (account.officialId === null && !(await linkOfAccount(db, account.id, issuerHashOf(deps.keys, provider)))) return
  throw new Refusal('conflict', {key: 'signOn.passwordsOff', values: {name: provider.name}})
}
