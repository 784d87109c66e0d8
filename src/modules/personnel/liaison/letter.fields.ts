import {acceptedFiles} from '#lib/file-kinds'
import {field} from '#web'

const files = field.files({accept: acceptedFiles()})

export const letterFields = {
  number: field.text(100, {width: 'medium', help: true}),
  title: field.text(240),
  datedOn: field.actDay(),
  dueOn: field.plannedDay({optional: true, help: true}),
  files,
}

export const answerFields = {
  answeredOn: field.actDay(),
  answerer: field.text(200),
  answer: field.textarea(2000, {help: true}),
  files,
}
