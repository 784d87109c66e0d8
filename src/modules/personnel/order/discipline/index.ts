export {orderDiscipline} from './discipline.actions.ts'
export {payerOf, planDiscipline, unansweredAbsences} from './discipline.store.ts'
export {type Discipline, type DisciplinePlan, payText} from './discipline.ts'
