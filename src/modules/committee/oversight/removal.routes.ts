import type {Deps} from '#core'
import {actionRoute, formPage, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../committee/committee.routes.ts'
import {reasonForm} from '../meeting/meeting.ts'
import {changeOfProject, editableProjectOf} from './oversight.routes.ts'
import {planPath, projectPath} from './oversight.ts'
import {placeOf} from './oversight-form.page.ts'
import {removePicture, removeProject} from './removal.actions.ts'

const one = projectPath(':id')

/** Removes projects, pictures and papers that were added by mistake. */
export function removalRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${one}/removal`,
    show: async (ctx, formState) => {
      const of = await editableProjectOf(ctx, deps)
      const reader = readerOf(ctx, deps)
      const place = {...placeOf(of, 'removal', 'removal', reader), version: of.project.version}
      const fields = [{name: 'reason', kind: 'textarea', label: 'oversight.removal.reason', max: 2000}] as const
      show(ctx, deps, 'form', formPage(place, fields, formState, reader.t), formState.status)
    },
    submit: async (ctx) => {
      const {committee} = await editableProjectOf(ctx, deps)
      const done = await changeOfProject(ctx, deps, 'removed', (tx, id) =>
        removeProject(tx, id, readForm(reasonForm, ctx.state.body)),
      )
      return {...done, location: planPath(committee.id)}
    },
  })
  actionRoute(router, `${one}/visits/:visit/pictures/:file/removal`, (ctx) =>
    changeOfProject(ctx, deps, 'pictureRemoved', (tx, id) =>
      removePicture(tx, id, String(ctx.params.visit), String(ctx.params.file)),
    ),
  )
}
