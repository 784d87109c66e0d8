// Tasks and tiles: what waits for a person. Modules offer them; Today, the navigation and the notifications read them.
export {type Collected, collectTasks} from './collect.ts'
export {type FirstSteps, openFirstSteps} from './first-steps.ts'
export {type Task, type Tile, type ToDo, tilesOf, toDo, waits} from './task.ts'
