import {type Deps, langs, transact} from '#core'
import {newId, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formModel,
  formRoute,
  keepLang,
  panelsOf,
  type Routes,
  type SignedIn,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {chooseLanguage} from './account.actions.ts'
import {accountById} from './account.store.ts'
import {ownSettings} from './account.ts'
import {passwordFields, refusedNotice, sent} from './form-page.ts'
import {passwordChange, passwordProblems} from './new-password.ts'
import {changePassword} from './password.actions.ts'
import {personById} from './person.store.ts'
import {grantRows} from './role-grant.page.ts'
import {visibleGrantsOf} from './role-grant.store.ts'
import {browserOf, giveMarks} from './session-cookie.ts'
import {withRetryAfter} from './sign-in.routes.ts'

/** The page of one's own account: name, language, password. */
export function ownAccountRoutes(router: Routes, deps: Deps): void {
  router.get('/account', async (ctx) => {
    show(ctx as Ctx, deps, 'accounts/own-account/show', await ownPage(ctx as Ctx, deps))
  })
  actionRoute(router, '/account', (ctx) => submitSettings(ctx, deps))
  formRoute(router, {
    path: '/account/password',
    show: async (ctx, formState) =>
      show(ctx, deps, 'accounts/own-account/password', await passwordPage(ctx, deps, formState), formState.status),
    submit: (ctx) => withRetryAfter(ctx, () => submitPassword(ctx, deps)),
  })
}

/** The person who is signed in; these routes are never reached without one. */
export function ownerOf(ctx: Ctx): SignedIn {
  if (!ctx.state.account) throw notFound()
  return ctx.state.account
}

async function ownAccount(ctx: Ctx, deps: Deps) {
  const account = await accountById(deps.db, ownerOf(ctx).id)
  if (!account) throw notFound()
  return account
}

async function ownPage(ctx: Ctx, deps: Deps) {
  const t = translatorFor(ctx)
  const account = await ownAccount(ctx, deps)
  const {ability} = ctx.state.caller
  const person = account.officialId === null ? null : await personById(deps.db, account.officialId)
  const grants = await visibleGrantsOf(deps.db, ability, account.id)
  const language = formModel(
    {
      fields: [
        {
          name: 'lang',
          kind: 'radios',
          label: 'identity.account.lang',
          options: langs.map((lang) => ({value: lang, label: t(`layout.language.${lang}`)})),
        },
      ],
      submission: newId(),
    },
    {lang: account.lang},
    [],
    t,
  )
  return {
    title: t('layout.account'),
    crumbs: [{label: t('layout.account'), href: null}],
    facts: [
      {label: t('identity.account.name'), value: account.name, href: null, note: t('identity.account.nameNote')},
      {label: t('identity.account.accountName'), value: account.accountName, href: null, note: null},
      {label: t('identity.account.person'), value: person?.name ?? null, href: null, note: person?.unit ?? null},
    ],
    grants: await grantRows(deps, ability, grants, ctx.state.lang),
    panels: await panelsOf(deps, ctx.state.caller, {subject: 'Account', id: account.id}, ctx.state.lang),
    language,
    submit: t('form.save'),
    cancel: null,
  }
}

async function submitSettings(ctx: Ctx, deps: Deps): Promise<Done> {
  const {lang} = readForm(ownSettings, ctx.state.body)
  const {id} = ownerOf(ctx)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await chooseLanguage(tx, id, lang)
    return '/account'
  })
  ctx.state.lang = lang
  keepLang(ctx, null)
  return {location, flash: {key: 'identity.account.languageKept'}}
}

async function submitPassword(ctx: Ctx, deps: Deps): Promise<Done> {
  const {accountName} = await ownAccount(ctx, deps)
  const typed = {password: sent(ctx, 'password'), passwordAgain: sent(ctx, 'passwordAgain')}
  const {oldPassword, password} = readForm(passwordChange, ctx.state.body, passwordProblems(typed, accountName))
  const {id: accountId, sessionId} = ownerOf(ctx)
  const change = {accountId, sessionId, oldPassword, password}
  giveMarks(ctx, deps.config, await changePassword(deps, callerOf(ctx), change, browserOf(ctx).marks))
  return {location: '/account', flash: {key: 'identity.password.changed'}}
}

async function passwordPage(ctx: Ctx, deps: Deps, formState: FormState) {
  const t = translatorFor(ctx)
  const {accountName} = await ownAccount(ctx, deps)
  const old = {
    name: 'oldPassword',
    kind: 'password',
    label: 'identity.password.old',
    autocomplete: 'current-password',
  } as const
  return {
    title: t('identity.password.change'),
    crumbs: [
      {label: t('layout.account'), href: '/account'},
      {label: t('identity.password.change'), href: null},
    ],
    accountName,
    submit: t('identity.password.change'),
    form: formModel({fields: [old, ...passwordFields('another')], submission: newId()}, {}, formState.problems, t),
    refused: refusedNotice(formState, t),
  }
}
