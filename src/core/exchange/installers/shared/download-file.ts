/** A file to copy or download; the name may include folders, with `/`. */
export interface DownloadFile {
  readonly name: string
  readonly text: string
  readonly language: 'yaml' | 'hcl' | 'shell' | 'markdown' | 'text'
}
