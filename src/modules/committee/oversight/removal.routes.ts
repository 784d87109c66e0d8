import type {Deps} from '#core'
import {correctionReason, field, type Routes, withdrawalForm} from '#web'
import {projectForms} from './oversight.routes.ts'
import {planPath, projectPath} from './oversight.ts'
import {projectWithdrawal, removeLetter, removePicture, removeVisit} from './removal.actions.ts'

const one = projectPath(':id')

/** Removes projects, visits, letters, pictures and papers that were added by mistake. */
export function removalRoutes(router: Routes, deps: Deps): void {
  const form = projectForms(router, deps)
  form('removal', {
    path: `${one}/removal`,
    ...withdrawalForm(deps, projectWithdrawal),
    fields: {reason: field.textarea(2000, {label: 'oversight.removal.reason'})},
    redirect: (_, {committee}) => planPath(committee.id),
    flash: 'oversight.said.removed',
  })
  for (const [name, remove] of [
    ['visit', removeVisit],
    ['letter', removeLetter],
  ] as const)
    form(`${name}Removal`, {
      path: `${one}/${name}s/:${name}/removal`,
      fields: {reason: correctionReason},
      page: () => ({grave: true}),
      run: (tx, project, {reason}, {param}) => remove(tx, project.id, param(name), reason),
    })
  form('pictureRemoval', {
    postTo: `${one}/visits/:visit/pictures/:file/removal`,
    run: (tx, project, _, {param}) => removePicture(tx, project.id, param('visit'), param('file')),
    flash: 'oversight.said.pictureRemoved',
  })
}
