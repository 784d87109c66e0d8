import {canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, formGroup, loadById, queryOf, type Routes, readerOf, show} from '#web'
import {ownAuditUnit} from '../../own-unit.ts'
import {checkControl, templateFields} from '../matrix.fields.ts'
import {addTemplate, changeTemplate, withdrawTemplate} from './library.actions.ts'
import {libraryPage, subjectPath} from './library.page.ts'
import {libraryOf, templates} from './library.store.ts'
import {libraryPath, startingRows, templatePath} from './library.ts'

const one = templatePath(':id')

/** The library of risks and controls, by subject. */
export function matrixLibraryRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'matrix',
    above: (_, t) => [{label: t('matrix.library.title'), href: libraryPath}],
  })
  const templateForm = {
    fields: templateFields,
    async widgets(_: unknown, _t: Translate, ctx: Ctx) {
      const {inUse} = await libraryOf(deps.db, ctx.state.caller.ability, null)
      return {subject: {suggestions: [...new Set(inUse.map(({subject}) => subject))]}}
    },
    check: checkControl,
  }
  const ofTemplate = {
    load: loadById(deps, templates, 'edit'),
    redirect: (_: unknown, {id}: {id: string}) => templatePath(id),
  }
  router.get(libraryPath, (ctx) => showLibrary(ctx, deps))
  form('newTemplate', {
    path: `${libraryPath}/new`,
    postTo: libraryPath,
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'edit', 'MatrixTemplate')) throw forbidden()
      // `like` names a starting row of which the unit writes its own.
      const {like, subject = ''} = queryOf(ctx)
      return startingRows().find(({id}) => id === like) ?? {subject}
    },
    requireOpen: (_, {state}) => ownAuditUnit(deps.db, state.caller.ability, 'edit', 'MatrixTemplate'),
    ...templateForm,
    values: (start) => start,
    page: (start, t) => ({
      back: subjectPath(start.subject),
      ...('risk' in start && {
        title: t('matrix.form.adaptTemplate.title'),
        lead: t('matrix.form.adaptTemplate.lead'),
        verb: t('matrix.form.adaptTemplate.submit'),
      }),
    }),
    run: async (tx, _, input) =>
      addTemplate(tx, (await ownAuditUnit(tx.db, tx.ability, 'edit', 'MatrixTemplate')).id, input),
    redirect: templatePath,
    flash: 'programme.said.templateAdded',
    created: true,
  })
  router.get(one, (ctx) => showLibrary(ctx, deps))
  form('editTemplate', {
    path: `${one}/edit`,
    postTo: one,
    ...ofTemplate,
    ...templateForm,
    values: (row) => row,
    version: (row) => row.version,
    page: ({subject}) => ({back: subjectPath(subject)}),
    run: (tx, {id}, input, {version}) => changeTemplate(tx, id, {...input, version}),
    flash: 'programme.said.templateChanged',
  })
  form('withdraw', {
    postTo: `${one}/withdrawal`,
    ...ofTemplate,
    run: (tx, {id}) => withdrawTemplate(tx, id, true),
    flash: 'programme.said.withdrawn',
  })
  form('restore', {
    postTo: `${one}/restoration`,
    ...ofTemplate,
    run: (tx, {id}) => withdrawTemplate(tx, id, false),
    flash: 'programme.said.restored',
  })
}

/** At the address of a row, the library opens at its subject. */
async function showLibrary(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'MatrixTemplate')) throw notFound()
  const {subject} = ctx.params.id === undefined ? queryOf(ctx) : await loadById(deps, templates, 'read')(ctx)
  const page = libraryPage(await libraryOf(deps.db, ability, null), subject, readerOf(ctx, deps))
  show(ctx, deps, 'audit/matrix/library', page)
}
