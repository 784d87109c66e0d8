import {type Deps, langs, transact} from '#core'
import {newId, notFound, orNotFound} from '#lib'
import {
  buildTranslatedOptions,
  type Ctx,
  fact,
  field,
  formGroup,
  formModel,
  getCallerWithSubmissionId,
  loadRecordPanels,
  pageHead,
  type Routes,
  type SignedInAccount,
  setLangCookie,
  show,
  translatorFor,
} from '#web'
import {buildAccountFormView, validateSubmittedPassword} from '../form-page.ts'
import {isFormerOfficial} from '../official/departed.ts'
import {personById} from '../official/person.store.ts'
import {rawPasswordSchema} from '../password/new-password.ts'
import {changePassword} from '../password/password.actions.ts'
import {buildGrantRows} from '../role-grant/role-grant.page.ts'
import {listVisibleAccountGrants} from '../role-grant/role-grant.store.ts'
import {readBrowserInfo, setKnownDeviceCookie} from '../session/session-cookie.ts'
import {withRetryAfter} from '../sign-in/sign-in.routes.ts'
import {setAccountLanguage} from './account.actions.ts'
import {newAccountFields, passwordFields} from './account.fields.ts'
import {accountById} from './account.store.ts'

/** Registers the user's own account page and its forms for changing the language and the password. */
export function ownAccountRoutes(router: Routes, deps: Deps): void {
  router.get('/account', async (ctx) => {
    show(ctx, deps, 'accounts/own-account/show', await ownPage(ctx, deps))
  })
  const form = formGroup(router, deps, {
    messages: 'identity.account',
    load: requireSignedInAccount,
    back: () => '/account',
  })
  form('language', {
    postTo: '/account',
    fields: {lang: newAccountFields.lang},
    async handle({id}, {lang}, {ctx}) {
      await transact(deps, getCallerWithSubmissionId(ctx), (tx) =>
        setAccountLanguage(tx, id, lang).then(() => '/account'),
      )
      ctx.state.lang = lang
      setLangCookie(ctx, null)
    },
    flash: 'identity.account.languageKept',
  })
  form('password', {
    path: '/account/password',
    load: async (ctx) => ({...requireSignedInAccount(ctx), accountName: (await ownAccount(ctx, deps)).accountName}),
    fields: {
      oldPassword: field.custom(
        {kind: 'password', label: 'identity.password.old', autocomplete: 'current-password'},
        rawPasswordSchema,
      ),
      ...passwordFields('another'),
    },
    view: 'accounts/own-account/password',
    model({accountName}, shown, ctx) {
      const t = translatorFor(ctx)
      const title = t('identity.password.change')
      return {
        ...buildAccountFormView(title, [{label: t('layout.account'), href: '/account'}], shown, t),
        accountName,
        submit: title,
      }
    },
    check: (_, {accountName}, ctx) => validateSubmittedPassword(ctx, accountName),
    async handle({id: accountId, sessionId}, {oldPassword, password}, {ctx}) {
      const change = {accountId, sessionId, oldPassword, password}
      const marks = await withRetryAfter(ctx, () =>
        changePassword(deps, getCallerWithSubmissionId(ctx), change, readBrowserInfo(ctx).marks),
      )
      setKnownDeviceCookie(ctx, marks)
    },
    flash: 'identity.password.changed',
  })
}

/** Returns the signed-in account, for routes that are reachable only after sign-in. */
export function requireSignedInAccount(ctx: Ctx): SignedInAccount {
  if (!ctx.state.account) throw notFound()
  return ctx.state.account
}

async function ownAccount(ctx: Ctx, deps: Deps) {
  return orNotFound(await accountById(deps.db, requireSignedInAccount(ctx).id))
}

async function ownPage(ctx: Ctx, deps: Deps) {
  const t = translatorFor(ctx)
  const account = await ownAccount(ctx, deps)
  const {ability} = ctx.state.caller
  const person = account.officialId === null ? null : await personById(deps.db, account.officialId)
  const grants = await listVisibleAccountGrants(deps.db, ability, account.id)
  const options = buildTranslatedOptions(langs, 'layout.language', t)
  const fields = [{name: 'lang', kind: 'radios', label: 'identity.account.lang', options}] as const
  const language = formModel({fields, submission: newId()}, {lang: account.lang}, [], t)
  return {
    ...pageHead(t('layout.account')),
    facts: [
      fact(t('identity.account.name'), account.name, {note: t('identity.account.nameNote')}),
      fact(t('identity.account.accountName'), account.accountName),
      fact(t('identity.account.person'), person?.name ?? null, {note: person?.unit ?? null}),
    ],
    grants: await buildGrantRows(deps, ability, grants, ctx.state.lang),
    hasLeft: isFormerOfficial(ability),
    panels: await loadRecordPanels(deps, ctx.state.caller, {subject: 'Account', id: account.id}, ctx.state.lang),
    language,
    submit: t('form.save'),
    cancel: null,
  }
}
