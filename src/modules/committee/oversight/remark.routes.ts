import type {Deps} from '#core'
import {notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {field, formGroup, type Routes} from '#web'
import {memberChoice, memberField, requireActing} from '../committee/acting-member.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {projectWithCommittee} from './oversight.routes.ts'
import {visitsOf} from './oversight.store.ts'
import {projectPath} from './oversight.ts'
import {addRemark, remarkersOn, takeRemarkBack} from './remark.actions.ts'

const all = `${projectPath(':id')}/visits/:visit/remarks`

export function remarkRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'visitRemark',
    async load(ctx) {
      const {caller} = ctx.state
      const {project, committee} = await projectWithCommittee(ctx, deps)
      const visit = (await visitsOf(deps.db, caller.ability, [project.id])).find(({id}) => id === ctx.params.visit)
      if (!visit) throw notFound()
      const acting = await remarkersOn({db: deps.db, today: deps.clock.today()}, caller, visit)
      return {project, committee, visit, acting: requireActing(acting)}
    },
    above: ({committee, project}, t) => [
      ...committeeCrumbs(committee, t),
      {label: project.name, href: projectPath(project.id)},
    ],
    back: ({project, visit}) => `${projectPath(project.id)}#visit-${visit.id}`,
  })
  form('add', {
    path: all,
    fields: {
      memberId: memberField,
      text: field.textarea(4000, {optional: true}),
      pictures: field.files({accept: acceptedFiles()}),
    },
    adapt: ({acting}) => ({memberId: memberChoice(acting)}),
    check: ({text, pictures}) =>
      text === null && pictures?.length === 0 ? [{field: 'text', message: {key: 'visitRemark.empty'}}] : [],
    lead: ({visit}) => ({on: visit.visitedOn}),
    page: ({acting}, t) => (acting.isSecretary ? {title: t('visitRemark.enter')} : {}),
    run: (tx, {project, visit}, input) => addRemark(tx, project.id, visit.id, input),
    created: true,
  })
  form('withdrawal', {
    postTo: `${all}/:remark/withdrawal`,
    run: (tx, {project, visit}, _, {param}) => takeRemarkBack(tx, project.id, visit.id, param('remark')),
  })
}
