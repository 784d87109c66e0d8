/** The colours of a chart outside a page. They are those of the light theme in `colours.css`. */
export const chartColours = {
  strong: '#0b6163',
  mid: '#689d9e',
  pale: '#c0d6d6',
  hollow: '#ffffff',
  axis: '#8b9a9b',
  ink: '#1a2829',
  softInk: '#4d5c5d',
}
