import type {Deps} from '#core'
import {receiving, sendExample, tableUpload} from '#services/imports'
import {type Ctx, formGroup, type Routes} from '#web'
import {loadEditableCommittee} from '../committee/committee.routes.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import type {CommitteeTable} from '../tables.ts'
import {mostResolutions, resolutionImportPath, resolutionsForm} from './resolution-import.ts'

const path = resolutionImportPath(':id')

export function resolutionImportRoutes(router: Routes, deps: Deps): void {
  const load = (ctx: Ctx) => loadEditableCommittee(ctx, deps)
  const form = formGroup(router, deps, {messages: 'pastMeeting', load, above: committeeCrumbs})
  form('import', {
    path,
    fields: {file: tableUpload('pastMeeting.field.file', mostResolutions)},
    view: 'table-upload',
    ...receiving(deps, 'committee-resolutions', ({id}: CommitteeTable) => ({committee: id})),
  })
  router.get(`${path}/example.xlsx`, async (ctx) => {
    await load(ctx)
    await sendExample(ctx, 'pastMeeting.field.file', resolutionsForm.columns)
  })
}
