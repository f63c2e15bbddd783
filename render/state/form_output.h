// The two ways to show a form. Only form.cpp chooses between them.
#pragma once

#include "render/state/form.h"

namespace render::views {

// These draw with Dear ImGui. `is_new` becomes `Form::is_new`.
void DrawFormDialog(const View& view, const FormDialog& dialog, bool is_new,
                    const DescribeForm& describe);
void DrawScreenForm(const View& view, const ScreenForm& screen, bool is_new,
                    const DescribeForm& describe);

// These write `HtmlPage::kDialog`, and append to `HtmlPage::forms`.
void WriteFormDialog(const View& view, const FormDialog& dialog, bool is_new,
                     const DescribeForm& describe);
void WriteScreenForm(const View& view, const ScreenForm& screen, bool is_new,
                     const DescribeForm& describe);

}  // namespace render::views
