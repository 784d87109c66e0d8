import type {Module} from '#core'
import {leaverTasks} from './meeting/leaver.mail.ts'
import {proposalTasks} from './offer/proposal.panel.ts'
import {questionTasks} from './question/question.tasks.ts'

const sources = [questionTasks, proposalTasks, leaverTasks]

export const tasks: NonNullable<Module['tasks']> = async (...args) =>
  (await Promise.all(sources.map((source) => source(...args)))).flat()
