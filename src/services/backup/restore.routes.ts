import type {Deps} from '#core'
import {notFound} from '#lib'
import {addLanguageToPath, buildPublicFormView, hasAnyAccount} from '#services/accounts'
import {field, formGroup, type Routes, translatorFor} from '#web'

const path = '/setup/restore'

/** Whether a request is the restore form of an installation without accounts, which takes a key file from a visitor. */
export const isSetupUpload = async ({db}: Deps, requestPath: string): Promise<boolean> =>
  requestPath === path && !(await hasAnyAccount(db))

/** Registers the page for restoring a backup during initial setup. It answers 404 once an account exists. */
export function restoreRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'backup'})('restore', {
    path,
    async load() {
      if (await hasAnyAccount(deps.db)) throw notFound()
    },
    fields: {
      code: field.text(40, {label: 'identity.setup.code', help: 'identity.setup.codeHelp', width: 'medium'}),
      file: field.text(1000, {label: 'backup.restore.file', help: 'backup.restore.fileHelp'}),
      keyFile: field.file({
        label: 'backup.restore.keyFile',
        help: 'backup.restore.keyFileHelp',
        optional: true,
        limits: {mb: 1},
      }),
    },
    view: 'accounts/setup/restore',
    model(_, shown, ctx) {
      const t = translatorFor(ctx)
      const links = {action: addLanguageToPath(ctx, path), setup: addLanguageToPath(ctx, '/setup')}
      return {...buildPublicFormView(t('backup.restore.title'), shown, t), status: shown.state.status, ...links}
    },
    async handle(_, input, {ctx}) {
      // A large restore may take longer than the server lets a connection be idle.
      ctx.req.setTimeout(0)
      const {restoreDuringSetup} = await import('./first-restore.ts')
      return restoreDuringSetup(deps, ctx.state.caller, input)
    },
    redirect: (_result, _record, ctx) => addLanguageToPath(ctx, '/sign-in'),
    flash: ({records, attachments}) => ({key: 'backup.restored', values: {records, attachments}}),
  })
}
