import {type Deps, demoCommand, type Role, roles, type Translate, transact} from '#core'
import {notFound} from '#lib'
import {type Ctx, formGroup, getRequestedLanguage, listTours, type Routes, setLangCookie, tourStepPath} from '#web'
import {findAccountWithPasswordHash} from '../account/account.store.ts'
import {readBrowserInfo, setSignInCookies} from '../session/session-cookie.ts'
import {buildNewlyAuthenticatedCaller, startSession} from '../sign-in/sign-in.actions.ts'
import {toSafeRedirectPath} from '../sign-in/sign-in.ts'
import {listDemoAccounts} from './demo.store.ts'

type Person = {account: string; name: string; role: Role | 'official'; unit: string | null}

/** Registers the routes that let a visitor sign in as any account with one click. They exist only in demo mode. */
export function demoRoutes(router: Routes, deps: Deps): void {
  if (!deps.config.demo) return
  router.get('/demo/people', async (ctx) => {
    ctx.body = await listDemoUsers(deps)
  })
  formGroup(router, deps, {messages: 'identity.signIn'})('demo', {
    postTo: '/demo/sign-in',
    handle: (_record, _input, {ctx}) => signInAs(ctx, deps, String(ctx.state.body.account ?? '')),
    redirect: (_result, _record, ctx) => toSafeRedirectPath(ctx.state.body.to),
    flash: null,
  })
}

async function signInAs(ctx: Ctx, deps: Deps, accountName: string): Promise<void> {
  const account = await findAccountWithPasswordHash(deps.db, accountName)
  if (!account || account.closedAt) throw notFound()
  const signed = await transact(deps, buildNewlyAuthenticatedCaller(ctx.state.caller, account), (tx) =>
    startSession(deps, tx, account, readBrowserInfo(ctx), {gated: false}),
  )
  setSignInCookies(ctx, signed)
}

/**
 * Lists the demo's users, sorted by role. The pseudo-role `official` marks a user without a role, who sees only their
 * own record.
 */
async function listDemoUsers(deps: Deps): Promise<Person[]> {
  const found = await listDemoAccounts(deps.db, deps.clock.today())
  const rank = (role: Person['role']) => (role === 'official' ? roles.length : roles.indexOf(role))
  return found
    .map(({accountName, name, grants, ownUnit}) => {
      const first = [...grants].sort((a, b) => rank(a.role) - rank(b.role))[0]
      return {account: accountName, name, role: first?.role ?? ('official' as const), unit: first?.unit ?? ownUnit}
    })
    .sort((a, b) => rank(a.role) - rank(b.role))
}

const groupByRole = (some: Person[], t: Translate) =>
  [...Map.groupBy(some, ({role}) => role)].map(([role, members]) => ({role: t(`role.${role}`), people: members}))

/** Builds the model of the demo's start page: all users by role, the guided tours, and the users who have no tour. */
export async function buildDemoStartPageModel(deps: Deps, t: Translate) {
  const everybody = await listDemoUsers(deps)
  const tours = listTours(deps).filter((tour) => everybody.some(({account}) => account === tour.account))
  const others = everybody.filter((person) => !tours.some(({account}) => account === person.account))
  const otherLang = deps.config.demoLang === 'en' ? 'th' : 'en'
  return {
    otherDemo: {text: t(`identity.demo.otherDemo.${otherLang}`), command: demoCommand(otherLang)},
    demo: groupByRole(everybody, t),
    others: {count: others.length, roles: groupByRole(others, t)},
    tours: tours.map(({account, steps}, at) => ({
      account,
      title: t(`tour.${account}.title`),
      lead: t(`tour.${account}.lead`),
      steps: steps.map(({name}) => t(`tour.${account}.${name}.title`)),
      start: tourStepPath(account, 1),
      isFirst: at === 0,
    })),
  }
}

/**
 * Switches to English if the browser prefers it and the visitor has chosen no language. The choice is stored in the
 * language cookie, because the Thai demo's accounts would otherwise switch back to Thai.
 */
export function applyBrowserLanguagePreference(ctx: Ctx): void {
  if (getRequestedLanguage(ctx) || ctx.acceptsLanguages('th', 'en') !== 'en') return
  ctx.state.lang = 'en'
  setLangCookie(ctx, 'en')
}
