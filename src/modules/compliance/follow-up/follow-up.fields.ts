import type {Problem} from '#lib'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'

export const assignmentFields = {
  assigneeId: field.reference({
    optional: true,
    label: 'resultFollowUp.field.assigneeId',
    help: 'resultFollowUp.help.assigneeId',
  }),
  assigneeName: field.text(200, {
    optional: true,
    label: 'resultFollowUp.withoutAccount',
    help: 'resultFollowUp.help.assigneeName',
  }),
  assignedOn: field.actDay({label: 'resultFollowUp.field.assignedOn'}),
  dueOn: field.plannedDay({optional: true, label: 'resultFollowUp.field.dueOn', help: 'resultFollowUp.help.dueOn'}),
  instruction: field.textarea(2000, {optional: true, label: 'resultFollowUp.field.instruction', rows: 3}),
}

export const problemIf = (isWrong: unknown, name: string, key: string): Problem[] =>
  isWrong ? [buildFieldError(name, `resultFollowUp.problem.${key}`)] : []

export const validateAssignment = (
  {assigneeId, assigneeName, assignedOn, dueOn}: Partial<Input<typeof assignmentFields>>,
  today: Day,
): Problem[] => [
  ...problemIf((assigneeId === null) === (assigneeName === null), 'assigneeId', 'oneAssignee'),
  ...problemIf(assignedOn && assignedOn > today, 'assignedOn', 'notYet'),
  ...problemIf(dueOn && assignedOn && dueOn < assignedOn, 'dueOn', 'beforeAssigned'),
]
