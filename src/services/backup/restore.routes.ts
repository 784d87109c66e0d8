import {z} from 'zod'
import type {Deps} from '#core'
import {notFound} from '#lib'
import {anyAccount, inLanguage, refusedNotice} from '#services/accounts'
import {type Ctx, type FormState, formModel, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm, requiredText} from '#web/fields'

const path = '/setup/restore'
const wanted = z.object({code: requiredText(40), file: requiredText(1000)})

/** The page exists as long as nobody has an account. */
export function restoreRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path,
    show: async (ctx, formState) => {
      if (await anyAccount(deps.db)) throw notFound()
      show(ctx, deps, 'accounts/setup/restore', restorePage(ctx, formState), formState.status)
    },
    submit: async (ctx) => {
      if (await anyAccount(deps.db)) throw notFound()
      const {restoreFirst} = await import('./first-restore.ts')
      const {records, attachments} = await restoreFirst(deps, ctx.state.caller, readForm(wanted, ctx.state.body))
      return {location: inLanguage(ctx, '/sign-in'), flash: {key: 'backup.restored', values: {records, attachments}}}
    },
  })
}

function restorePage(ctx: Ctx, formState: FormState) {
  const {values, problems, status} = formState
  const t = translatorFor(ctx)
  const fields = [
    {
      name: 'code',
      kind: 'text',
      label: 'identity.setup.code',
      help: 'identity.setup.codeHelp',
      max: 40,
      width: 'medium',
    },
    {name: 'file', kind: 'text', label: 'backup.restore.file', help: 'backup.restore.fileHelp', max: 1000},
  ] as const
  return {
    title: t('backup.restore.title'),
    crumbs: [],
    status,
    form: formModel({fields, submission: null}, values ?? {}, problems, t),
    action: inLanguage(ctx, path),
    setup: inLanguage(ctx, '/setup'),
    refused: refusedNotice(formState, t),
  }
}
