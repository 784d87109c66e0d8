import type {Module} from '#core'
import {assignmentTasks} from './assignment/assignment.tasks.ts'
import {leaverTasks} from './meeting/leaver.mail.ts'
import {proposalTasks} from './offer/proposal.panel.ts'
import {questionTasks} from './question/question.tasks.ts'

const sources = [questionTasks, proposalTasks, leaverTasks, assignmentTasks]

export const tasks: NonNullable<Module['tasks']> = async (...args) =>
  (await Promise.all(sources.map((source) => source(...args)))).flat()
