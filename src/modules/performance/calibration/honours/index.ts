// Publishes the names of the officials with the highest grades of a round.

export {publishHonours} from './honours.actions.ts'
export {honoursAnnouncementTemplate} from './honours.paper.ts'
export {honoursRoutes} from './honours.routes.ts'
