// Builds the identity provider's link on the sign-in page, and decides who may still sign in with a password. Nothing
// here contacts the provider.
import {type Deps, getActiveIdentityProvider, type Reader} from '#core'
import {Refusal} from '#lib'
import {readSetting} from '#services/settings'
import {listRoleHolderIds} from '../role-grant/role-grant.store.ts'
import {findSignOnLinkByAccount, hashProviderIssuer} from './sign-on.store.ts'

export const isPasswordSignInDisabled = async (db: Reader, today: string): Promise<boolean> =>
  (await readSetting(db, 'signOn.passwords', today)) === 'off'

export const signOnPath = (to: string): string => (to === '/' ? '/sign-on' : `/sign-on?to=${encodeURIComponent(to)}`)

/**
 * Builds the sign-in page's link to the identity provider, if one is configured. It is not a form, because the content
 * security policy forbids forms that lead to another host.
 */
export async function buildSignOnButton({config, db, clock}: Deps, to: string) {
  const provider = getActiveIdentityProvider(config)
  return (
    provider && {name: provider.name, href: signOnPath(to), only: await isPasswordSignInDisabled(db, clock.today())}
  )
}

/**
 * Rejects a password sign-in if the office has disabled passwords. Administrators are exempt, as are external users who
 * have no personnel file and were never linked to the provider.
 * @throws Refusal conflict
 */
export async function assertPasswordSignInAllowed(
  deps: Deps,
  db: Reader,
  account: {id: string; officialId: string | null},
) {
  const provider = getActiveIdentityProvider(deps.config)
  const today = deps.clock.today()
  if (!provider || !(await isPasswordSignInDisabled(db, today))) return
  if ((await listRoleHolderIds(db, 'administrator', today)).includes(account.id)) return
  if (
    account.officialId === null &&
    !(await findSignOnLinkByAccount(db, account.id, hashProviderIssuer(deps.keys, provider)))
  )
    return
  throw new Refusal('conflict', {key: 'signOn.passwordsOff', values: {name: provider.name}})
}
