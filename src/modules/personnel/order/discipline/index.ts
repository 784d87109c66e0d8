// Orders of discipline. They are drafted and signed in a secret docket, and enter the register only when issued.

export {orderDiscipline, revertDiscipline} from './discipline.actions.ts'
export {payerOf, planDiscipline, unansweredAbsences} from './discipline.store.ts'
export {type Discipline, type DisciplinePlan, payText} from './discipline.ts'
