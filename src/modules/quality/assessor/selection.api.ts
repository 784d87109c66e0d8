// The API operation that selects an assessor from the register for an external assessment.
import {z} from 'zod'
import {orNotFound} from '#lib'
import {formOperation, input, output} from '#services/api'
import {assessorRoles, assessorTeamPath} from './assessor.ts'
import {loadExternalAssessment} from './load-external-assessment.ts'
import {readAssessorTeam} from './read-team.ts'

const {text, date} = output

export const selectAssessorOperation = formOperation({
  path: assessorTeamPath(':id'),
  summary: 'Select an assessor for an external quality assessment',
  body: {
    assessorId: input.id.describe('An assessor in the register.'),
    role: input.choice(assessorRoles, 'assessor.role').optional().describe('The default is `member`.'),
    reason: input.text(4000).describe('Why this assessor is selected.'),
    accountName: input.text(40).nullish().describe('The assessor’s account. Needed unless the assessment is on paper.'),
    fromDay: input.date.optional().describe('The first day of access. The default is today.'),
    toDay: input.date.describe('The last day of access.'),
    declaredOn: input.date
      .nullish()
      .describe(
        'The date of the declaration of independence. The default is the declaration in the register, which is refused if another assessment has used it.',
      ),
  },
  creates: true,
  answer: z
    .object({
      id: output.id,
      assessorId: output.id.describe('The assessor in the register.'),
      name: text.describe('The name of the assessor.'),
      role: z.enum(assessorRoles).describe('The role in the team.'),
      fromDay: date.describe('The first day of access.'),
      toDay: date.describe('The last day of access.'),
      declaredOn: date.nullable().describe('The date of the declaration of independence; null if none is recorded.'),
    })
    .meta({id: 'AssessorSelection'}),
  locate: (selectionId: string, {param}) => `${assessorTeamPath(param('id'))}#${selectionId}`,
  async present({ctx, deps, today}, saved) {
    const team = await readAssessorTeam(deps.db, await loadExternalAssessment(ctx, deps), today)
    const {part, assessor} = orNotFound(team.find(({part}) => part.id === saved.id))
    const {id, assessorId, role, fromDay, toDay, declaredOn} = part
    return {id, assessorId, name: assessor.name, role, fromDay, toDay, declaredOn}
  },
})
