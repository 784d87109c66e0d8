import type {Deps} from '#core'
import {notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, formGroup, type Routes} from '#web'
import {
  buildOnBehalfOfMemberField,
  onBehalfOfMemberField,
  requireMembersUserMayRepresent,
} from '../committee/acting-member.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {loadProjectWithCommittee} from './oversight.routes.ts'
import {listOversightVisits} from './oversight.store.ts'
import {projectPath} from './oversight.ts'
import {addVisitRemark, findEligibleRemarkAuthors, withdrawVisitRemark} from './remark.actions.ts'

const remarksRoute = `${projectPath(':id')}/visits/:visit/remarks`

export function remarkRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'visitRemark',
    async load(ctx) {
      const {caller} = ctx.state
      const {project, committee} = await loadProjectWithCommittee(ctx, deps)
      const visit = (await listOversightVisits(deps.db, caller.ability, [project.id])).find(
        ({id}) => id === ctx.params.visit,
      )
      if (!visit) throw notFound()
      const acting = await findEligibleRemarkAuthors({db: deps.db, today: deps.clock.today()}, caller, visit)
      return {project, committee, visit, acting: requireMembersUserMayRepresent(acting)}
    },
    above: ({committee, project}, t) => [
      ...committeeCrumbs(committee, t),
      {label: project.name, href: projectPath(project.id)},
    ],
    back: ({project, visit}) => `${projectPath(project.id)}#visit-${visit.id}`,
  })
  form('add', {
    path: remarksRoute,
    fields: {
      memberId: onBehalfOfMemberField,
      text: field.textarea(4000, {optional: true}),
      pictures: field.files({accept: buildAcceptAttribute()}),
    },
    adapt: ({acting}) => ({memberId: buildOnBehalfOfMemberField(acting)}),
    check: ({text, pictures}) =>
      text === null && pictures?.length === 0 ? [{field: 'text', message: {key: 'visitRemark.empty'}}] : [],
    lead: ({visit}) => ({on: visit.visitedOn}),
    page: ({acting}, t) => (acting.isSecretary ? {title: t('visitRemark.enter')} : {}),
    run: (tx, {project, visit}, input) => addVisitRemark(tx, project.id, visit.id, input),
    created: true,
  })
  form('withdrawal', {
    postTo: `${remarksRoute}/:remark/withdrawal`,
    run: (tx, {project, visit}, _, {param}) => withdrawVisitRemark(tx, project.id, visit.id, param('remark')),
  })
}
